// What the screen has room for, so that nothing hidden is polled.
import { change, state } from "./state.js";

/** As in the style sheets. */
const narrow = matchMedia("(width <= 60rem)");
narrow.addEventListener("change", () => change({}));

export const isNarrow = () => narrow.matches;

/** @param {string} section of Trade */
export const isInSight = (section) => !isNarrow() || state.section === section;

/** A narrow screen's sections look like pages, so each gets an entry in the history, for the Back button. */
export function recordSection() {
  const recorded = history.state?.section;
  if (recorded === state.section) return;
  if (recorded !== undefined && isNarrow()) history.pushState({ section: state.section }, "");
  else history.replaceState({ section: state.section }, "");
}

const recallSection = () => history.state?.section && change({ section: history.state.section });
addEventListener("popstate", recallSection);
recallSection();
