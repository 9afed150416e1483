// Reads the shown account's audit log: the latest page first, then what follows it, and older pages on request.
import { entriesOf } from "./ledger.js";
import { place } from "./link.js";
import { change, state } from "./state.js";

/** @typedef {import("./ledger.js").AuditEvent} AuditEvent */

const PAGE_LOG_ENTRIES = 100;
const EXPORT_LOG_ENTRIES = 5_000;
const AGAIN_MILLIS = 3_000;
const READ_MILLIS = 60_000;

/** More XML than this at once would stall the page. */
const CHARACTERS_MAX = 30_000_000;

/** Asking again would not help. */
class Unreadable extends Error {}

/** @param {string} user */
export const auditLogAddress = (user) => `${place()}/audit-log.xml?user=${encodeURIComponent(user)}`;

/**
 * @param {string} user @param {string} range
 * @returns {Promise<{ events: AuditEvent[], from: number }>} from: where the page begins, 0 if nothing is older
 */
async function read(user, range) {
  const address = `${auditLogAddress(user)}&fills=1&${range}`;
  const response = await fetch(address, { credentials: "include", signal: AbortSignal.timeout(READ_MILLIS) });
  if (response.status === 403) throw new Unreadable("You may not see this account's activity.");
  if (!response.ok || response.body === null) throw new Error(response.statusText);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let xml = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    xml += part.value;
    if (xml.length > CHARACTERS_MAX) {
      await reader.cancel();
      throw new Unreadable("The activity is too long to show. Download the audit log.");
    }
  }
  const log = new DOMParser().parseFromString(xml, "application/xml");
  if (log.querySelector("parsererror")) throw new Error("the audit log was cut off");
  const events = [...log.documentElement.children].map((event) => ({
    ...Object.fromEntries([...event.children].map((field) => [field.tagName, field.textContent ?? ""])),
    tag: event.tagName,
  }));
  return { events, from: Number(response.headers.get("Rialto-From-Log-Index")) };
}

class AuditLog {
  /** Oldest first. @type {import("./ledger.js").Entry[]} */
  entries = [];
  /** Where the events that were read begin; 0 if there are no older ones. */
  from = 0;
  /** Why it cannot be read now. */
  trouble = "";
  /** @type {AuditEvent[]} */
  #events = [];
  #upTo = 0;
  #isReading = false;
  #isUnreadable = false;

  /** @param {string} user */
  constructor(user) {
    this.user = user;
  }

  /** Reads on if the account has changed, or if fewer entries are there than wanted. @param {number} wanted */
  async catchUp(wanted) {
    const upTo = state.account?.logIndex ?? 0;
    const isBehind = upTo > this.#upTo;
    if (this.#isReading || this.#isUnreadable || !(isBehind || (this.from > 0 && this.entries.length < wanted))) return;
    this.#isReading = true;
    try {
      await (isBehind ? this.#readNewer(upTo) : this.#readOlder(PAGE_LOG_ENTRIES));
      this.trouble = "";
    } catch (failure) {
      this.#isUnreadable = failure instanceof Unreadable;
      this.trouble = failure instanceof Unreadable ? failure.message : "The activity cannot be read now.";
    }
    setTimeout(() => {
      this.#isReading = false;
      change({});
    }, this.trouble ? AGAIN_MILLIS : 0);
    change({});
  }

  /** @param {number} upTo */
  async #readNewer(upTo) {
    const { events, from } = await read(this.user, `latest=${PAGE_LOG_ENTRIES}&from=${this.#upTo + 1}&up-to=${upTo}`);
    // More than a page has come: what was read before does not adjoin it.
    if (from > 0) this.from = from;
    this.#keep(from > 0 ? events : [...this.#events, ...events]);
    this.#upTo = upTo;
  }

  /** @param {number} count */
  async #readOlder(count) {
    const { events, from } = await read(this.user, `latest=${count}&up-to=${this.from - 1}`);
    this.from = from;
    this.#keep([...events, ...this.#events]);
  }

  /** @param {AuditEvent[]} events */
  #keep(events) {
    this.#events = events;
    this.entries = entriesOf(events);
  }

  /** Every entry, read apart from what is shown. */
  async all() {
    const whole = new AuditLog(this.user);
    whole.from = this.#upTo + 1;
    while (whole.from > 0) await whole.#readOlder(EXPORT_LOG_ENTRIES);
    return whole.entries;
  }
}

let current = { whose: "", log: new AuditLog("") };

/** That of the account that is shown. */
export function auditLog() {
  const whose = `${state.life} ${state.person}`;
  if (current.whose !== whose) current = { whose, log: new AuditLog(state.person) };
  return current.log;
}
