// Links with which people sign up as traders.
import { html } from "./lit-html.js";
import { apply, copyable, field, panel, when } from "./admin.js";
import { polled } from "./calls.js";
import { confirmed } from "./dialog.js";
import { action, once, submit } from "./gesture.js";
import { ask } from "./link.js";
import { isTrading, submitted } from "./state.js";
import { hasClassList } from "./students.js";
import { table } from "./table.js";

/** @typedef {{ id: string, seats: number, seatsTaken: number, expiresAt: number, status: string, group: string }} Invitation */

const POLL_MILLIS = 5_000;

/** The cluster cannot tell a link again. @type {{ id: string, url: URL } | null} */
let created = null;

/** @returns {Promise<Invitation[]>} */
async function load() {
  const { name, message, invitations: list } = await ask("invitations", {});
  if (name !== "OK") throw new Error(message);
  return list;
}

const listing = () => polled("invitations", POLL_MILLIS, load);

/** Changes when somebody has joined. */
export const seatsTaken = () => (listing().value ?? []).reduce((sum, each) => sum + each.seatsTaken, 0);

/** @param {SubmitEvent} event */
const create = (event) =>
  apply("create-invitation", submitted(event), ({ invitation, link }) => {
    created = { id: invitation.id, url: new URL(link, location.href) };
    return "The invitation is created.";
  });

/** @param {string} id */
async function revoke(id) {
  if (
    !(await confirmed(
      `Revoke invitation ${id}?`,
      "Its link stops working. Those who have joined keep their accounts.",
      "Revoke",
    ))
  )
    return;
  await apply("revoke-invitation", { id }, () => {
    if (created?.id === id) created = null;
    return "The invitation is revoked.";
  });
}

/** @param {Invitation} invitation */
const row = ({ id, seats, seatsTaken: taken, expiresAt, status, group }) => [
  id,
  `${taken} of ${seats} seats${group ? `, ${group}` : ""}`,
  status === "active" ? `until ${when(expiresAt)}` : status,
  status === "active" ? action("Revoke", () => revoke(id), { label: `Revoke invitation ${id}` }) : "",
];

/** @param {URL} url */
const newLink = (url) =>
  html`${copyable("join-link", url.href)}
    <p class="note">
      Copy the link now: it is shown only once.
      ${/^(127[.]|localhost$|\[::1\])/u.test(url.hostname) ? "Its address works only on this host; phones need the console's public URL." : ""}
    </p>`;

export function invitations() {
  const { value, fault } = listing();
  return panel(
    "invitations",
    "Invitations",
    html`<form name="invitation" class="form-row" @submit=${once(create)}>
        ${field("Seats", "seats", { value: "30" })} ${field("Expires in", "expiresIn", { value: "7d" })}
        ${hasClassList() ? field("Group", "group", { placeholder: "optional", isRequired: false }) : ""} ${submit("Create link", "main")}
      </form>
      ${created ? newLink(created.url) : ""}
      ${table(["Id", "Taken", "Validity", "#Action"], value ?? [], ({ id }) => id, row, value ? `Anybody with a link can sign up${isTrading() ? " as a trader" : ""}.` : fault || "Loading…")}`,
  );
}
