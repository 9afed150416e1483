// Reads the shown account's audit log: the latest page first, then what follows it, and older pages on request.
import { entriesOf } from "./ledger.js";
import { httpRequest, place } from "./link.js";
import { change, state } from "./state.js";

/** @typedef {import("./ledger.js").AuditEvent} AuditEvent */

const PAGE_LOG_ENTRIES = 100;
const EXPORT_LOG_ENTRIES = 5_000;
const AGAIN_MILLIS = 3_000;

/** When one price fills a whole group's orders, the console turns some of their pages away for a moment. */
const QUIET_FAILURES = 2;
const UPGRADE_LOOK_MILLIS = 5_000;
const READ_MILLIS = 60_000;

const DELETED_NOTICE = "Older activity has been deleted by the retention period.";

/** More XML than this at once would stall the page. */
const CHARACTERS_MAX = 30_000_000;

/** Asking again would not help. */
class Unreadable extends Error {}

/** The archive cannot give it now, and says why in words for people. */
export class Archived extends Error {}

/** @param {string} user */
export const auditLogAddress = (user) =>
  `${place()}/audit-log.xml?user=${encodeURIComponent(user)}&limited=1&retained=1`;

/**
 * @param {string} user @param {string} range
 * @returns {Promise<{ events: AuditEvent[], from: number, limitedBefore: number, isCut: boolean }>} from: where the page
 *   begins, 0 if nothing older can be read; limitedBefore: the log index before which the tier hides events, or 0;
 *   isCut: whether the retention period has deleted events of the range
 */
async function read(user, range) {
  const address = `${auditLogAddress(user)}&fills=1&quotes=0&${range}`;
  const response = await httpRequest(address, { signal: AbortSignal.timeout(READ_MILLIS) });
  if (response.status === 403) throw new Unreadable("You may not see this account's activity.");
  if ([409, 502].includes(response.status) && response.headers.get("Content-Type")?.startsWith("text/plain")) {
    throw new Archived((await response.text()).trim().replace(/^./u, (first) => first.toUpperCase()));
  }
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
  if (log.querySelector("parsererror")) throw new Error("the audit log is truncated");
  const events = [...log.documentElement.children].map((event) => ({
    ...Object.fromEntries([...event.children].map((field) => [field.tagName, field.textContent ?? ""])),
    tag: event.tagName,
  }));
  const header = (/** @type {string} */ name) => Number(response.headers.get(`Rialto-${name}-Log-Index`));
  return { events, from: header("From"), limitedBefore: header("Limited-Before"), isCut: header("Deleted-Up-To") > 0 };
}

class AuditLog {
  /** Oldest first. @type {import("./ledger.js").Entry[]} */
  entries = [];
  /** Where the events that were read begin; 0 if there are no older ones. */
  from = 0;
  /** Why it cannot be read now. */
  trouble = "";
  /** What the viewer should know about older history. */
  notice = "";
  /** The log index before which the tier hides events; 0 if it hides none. */
  #limitedBefore = 0;
  #upgradeLookAt = 0;
  /** @type {AuditEvent[]} */
  #events = [];
  #upTo = 0;
  #olderCount = PAGE_LOG_ENTRIES;
  #failures = 0;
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
    const wantsOlder = this.from > 0 && this.entries.length < wanted;
    const mayBeUpgraded = this.#limitedBefore > 0 && performance.now() >= this.#upgradeLookAt;
    if (this.#isReading || this.#isUnreadable || !(isBehind || wantsOlder || mayBeUpgraded)) return;
    this.#isReading = true;
    try {
      if (isBehind) await this.#readNewer(upTo);
      else if (mayBeUpgraded) await this.#lookForUpgrade();
      else await this.#readOlder(this.#olderCount);
      this.#failures = 0;
      this.trouble = "";
    } catch (failure) {
      this.#isUnreadable = failure instanceof Unreadable;
      const isExplained = failure instanceof Unreadable || failure instanceof Archived;
      if (++this.#failures > QUIET_FAILURES || isExplained)
        this.trouble = isExplained ? failure.message : "The activity cannot be read now.";
      if (failure instanceof Archived) this.notice = "";
    }
    setTimeout(
      () => {
        this.#isReading = false;
        change({});
      },
      this.trouble ? AGAIN_MILLIS : (Math.random() * this.#failures * AGAIN_MILLIS) / QUIET_FAILURES,
    );
    change({});
  }

  /** @param {number} upTo */
  async #readNewer(upTo) {
    const { events, from, limitedBefore, isCut } = await read(
      this.user,
      `latest=${PAGE_LOG_ENTRIES}&from=${this.#upTo + 1}&up-to=${upTo}`,
    );
    const adjoins = from === 0 && limitedBefore === 0 && !isCut;
    if (!adjoins) this.#begin(from, limitedBefore);
    if (isCut) this.notice = DELETED_NOTICE;
    this.#keep(adjoins ? [...this.#events, ...events] : events);
    this.#upTo = upTo;
  }

  /** @param {number} count */
  async #readOlder(count) {
    const { events, from, limitedBefore, isCut } = await read(this.user, `latest=${count}&up-to=${this.from - 1}`);
    this.#begin(from, Math.min(limitedBefore, this.from));
    if (isCut) this.notice = DELETED_NOTICE;
    this.#keep([...events, ...this.#events]);
    // In logs written before storage format 8, every quote for an open order is an entry, so thousands can lie between two events.
    this.#olderCount = events.length < PAGE_LOG_ENTRIES ? Math.min(EXPORT_LOG_ENTRIES, 4 * count) : PAGE_LOG_ENTRIES;
  }

  /** @param {number} from @param {number} limitedBefore */
  #begin(from, limitedBefore) {
    this.from = from;
    this.#limitedBefore = limitedBefore;
    this.#upgradeLookAt = performance.now() + UPGRADE_LOOK_MILLIS;
    if (limitedBefore > 0)
      this.notice = "Older activity exists. Your tier does not show it; an administrator can upgrade you.";
  }

  /** No message tells of an upgrade, so the hidden part is asked for again. */
  async #lookForUpgrade() {
    const { limitedBefore } = await read(this.user, `latest=1&up-to=${this.#limitedBefore - 1}`);
    this.#upgradeLookAt = performance.now() + UPGRADE_LOOK_MILLIS;
    if (limitedBefore === 0) {
      this.#begin(this.from || this.#limitedBefore, 0);
      this.notice = "Your older activity is ready.";
    }
  }

  /** @param {AuditEvent[]} events */
  #keep(events) {
    this.#events = events;
    this.entries = entriesOf(events);
  }

  /** All of it, read apart from what is shown. The notice says why older entries are missing, if any are. */
  async all() {
    const whole = new AuditLog(this.user);
    whole.from = this.#upTo + 1;
    while (whole.from > 0) await whole.#readOlder(EXPORT_LOG_ENTRIES);
    return { entries: whole.entries, notice: whole.notice };
  }
}

let current = { whose: "", log: new AuditLog("") };

/** That of the account that is shown. */
export function auditLog() {
  const whose = `${state.life} ${state.person}`;
  if (current.whose !== whose) current = { whose, log: new AuditLog(state.person) };
  return current.log;
}
