// What the screen has room for, so that nothing hidden is polled.
import { change, state } from "./state.js";

/** As in the style sheets. */
const narrow = matchMedia("(width <= 60rem)");
narrow.addEventListener("change", () => change({}));

export const isNarrow = () => narrow.matches;

/** @param {string} section of Trade */
export const isInSight = (section) => !isNarrow() || state.section === section;
