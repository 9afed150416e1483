// What the page knows, and who is told when that changes.

/**
 * A share that is unknown is null: that is not nothing.
 *
 * @typedef {{ processor: number | null, memory: number | null, disk: number | null,
 *   networkBytes: number | null, celsius: number | null, heat: number | null, over: string[] }} Host
 * @typedef {{ id: string, endpoint: string, answers: boolean, serves: boolean, heardMillis: number, role: string,
 *   foreign: boolean, logIndex: number, lag: number, hash: string, waits: string,
 *   problems: { cause: string, detail: string }[], host: Host }} Node
 * @typedef {{ id: string, name: string, answers: boolean, heardMillis: number, host: Host }} Machine
 * @typedef {{ timeMillis: number, text: string }} Happening
 * @typedef {{ source: string, model?: string, proxyAnswers: boolean, keyRejected: boolean, pausedMillis: number, perMinute: number | null,
 *   minuteLeft: number | null, perDay: number | null, dayLeft: number | null, uncheckedReason: string,
 *   uncheckedText: string, outageText?: string, valuationsWaiting: boolean }} PriceHealth
 * @typedef {{ timeMillis: number, nodes: Node[], symbols: string, hasPrices: boolean,
 *   pricesReceived: number, hasRealPrices: boolean, prices?: PriceHealth, backup?: { timeMillis: number, alarm: string },
 *   verdict: { level: string, text: string, help: string },
 *   service: { commandsPerSecond: number, halfMillis: number | null, mostMillis: number | null,
 *     successionMillis: number | null, pricesFetched: number } }} Frame
 * @typedef {{ clusterId: string, environment: string, isOpenToAll: boolean, others: string[], requestIdRetentionMillis?: number }} About
 * @typedef {{ kind: "trading" | "custom", name?: string, digest?: string, fault?: string }} StateMachine
 * @typedef {{ holds: boolean, claim: string, detail: string }} Claim
 * @typedef {{ sent: number, answered: number, underWay: number, silenceMillis: number, underWayThen: number,
 *   isOver: boolean, isStopped?: boolean, killed: string, fault?: string, claims: Claim[] }} Proof
 * @typedef {{ members: { id: string, isRunning: boolean, isPaused: boolean, isNode: boolean }[],
 *   proof: Proof | null }} Playground
 * @typedef {{ isClosed: boolean, allowsSignUp: boolean, user: string, role: string }} Who
 * @typedef {{ symbol: string, shares: number, available: number, reserved: number, cost: string | null }} Holding
 * @typedef {{ symbol: string, shares: number, price: string, amount: string, expiresAt: number,
 *   order: number | null }} Pending
 * @typedef {{ symbol: string, amount: string, trigger: string | null, shares?: number }} Standing
 * @typedef {{ logIndex: number, logTime: number, command: string, symbol: string, amount: string,
 *   result: string }} Transaction
 * @typedef {{ user: string, logIndex: number, cash: string, available: string, reserved: string, holdings: Holding[],
 *   pendingBuys: Pending[], pendingSells: Pending[], buyTriggers: Standing[], sellTriggers: Standing[],
 *   transactions: Transaction[] }} Account
 * @typedef {{ price: string, time: number, fetchedAt: number, sourceTime: number }} Quote
 * @typedef {{ side: string, type: string, unit: string, symbol: string, quantity: string, limit: string, expiry: string,
 *   chosen?: string }} Ticket chosen is the symbol that the user has picked, and not only typed
 * @typedef {{ requestId: string, side: string, symbol: string, pending: Pending, logIndex: number }} MarketReview
 * @typedef {{ requestId: string, side: string, symbol: string, type: string, shares: number, limit: string, expiresMillis: number,
 *   isInDoubt?: boolean }} OrderReview
 * @typedef {MarketReview | OrderReview} Review
 * @typedef {{ command: string, name: string, kind: string, message: string, logIndex: number | null,
 *   detail?: string | null, sourceTime?: number | null, order: number | null, expiresAt: number | null,
 *   symbol: string | null, price: string | null, shares: number | null, amount: string | null,
 *   needed: string | number | null, available: string | number | null, user: string | null,
 *   text?: string, warning?: string, reply?: any, quoteTime?: number | null }} Answer
 * @typedef {{ id: string, order: Record<string, string>, answer: Answer | null, trouble: string, isOver: boolean,
 *   origin: string, begun: number, event: string[][] | null }} Sent
 */

/** @type {Ticket} */
export const NEW_TICKET = {
  side: "BUY",
  type: "market",
  unit: "shares",
  symbol: "",
  quantity: "",
  limit: "",
  expiry: "Never",
};

export const state = {
  /** The last minute, the latest last. @type {Frame[]} */
  frames: [],
  /** @type {Machine[][]} */
  machines: [],
  /** @type {Happening[]} */
  events: [],
  /** @type {About} */
  about: { clusterId: "", environment: "", isOpenToAll: false, others: [] },
  /** Null until a node has told. Nothing of trading is shown or asked for until then. @type {StateMachine | null} */
  stateMachine: null,
  /** As a leader has last reported it; 0 before storage format 11. */
  requestIdRetentionMillis: 0,
  /** @type {Playground | null} */
  playground: null,
  isLive: false,
  /** What is shown: the part of the address behind the number sign. */
  view: "",

  /** Null until a node has told. @type {Who | null} */
  who: null,
  /** Whose account is shown. */
  person: "",
  /** Null while nobody knows it. @type {Account | null} */
  account: null,
  isAccountThere: false,
  /** Why it may not be shown. */
  refusal: "",
  /** The cluster incarnation, and the newest of its log indexes that was shown. */
  life: "",
  logIndex: 0,
  ticket: NEW_TICKET,
  /** The part of Trade that a narrow screen shows. */
  section: "portfolio",
  /** Of price charts. */
  range: "day",
  /** The one that the Market lists; empty for all. */
  sector: "",
  /** The order that awaits Confirm. @type {Review | null} */
  review: null,
  /** Whether a click now may be the second half of a double click. */
  isSettling: false,
  /** The cluster's own time, and when it was heard by this page's clock. */
  logTime: 0,
  heardAt: 0,
  /** @type {Map<string, Quote>} */
  quotes: new Map(),
  /** The latest first. @type {Sent[]} */
  sent: [],
  /** What stands in the forms, by their names. @type {Record<string, Record<string, string>>} */
  typed: {},
  /** What came of the latest thing that was asked for, by form. @type {Record<string, string>} */
  said: {},
  /** Which figure's past is shown, and of which time. */
  chart: { figure: "", isDay: false },
};

let show = () => {};
let isDue = false;

/** What the rendering in progress has asked for; null at any other time. @type {(() => unknown)[] | null} */
let effects = null;

export const isRendering = () => effects !== null;

/**
 * Rendering only turns the state into a page. A view that needs something done, such as a request, says so with this.
 *
 * @param {() => unknown} effect runs once the page is complete, or at once if none is being rendered
 */
export function afterRendering(effect) {
  if (effects) effects.push(effect);
  else effect();
}

function render() {
  /** @type {(() => unknown)[]} */
  const asked = [];
  effects = asked;
  try {
    show();
  } finally {
    effects = null;
  }
  for (const effect of asked) effect();
}

/** @param {() => void} shown called soon after each change, once for many */
export function whenChanged(shown) {
  show = shown;
}

/** @param {Partial<typeof state>} news */
export function change(news) {
  Object.assign(state, news);
  if (!isDue) {
    isDue = true;
    requestAnimationFrame(() => {
      isDue = false;
      const focused = document.activeElement;
      render();
      // A browser drops the focus of a row that changes places.
      if (focused instanceof HTMLElement && focused !== document.activeElement) focused.focus({ preventScroll: true });
    });
  }
}

/**
 * @param {string} form
 * @param {string} words
 */
export function say(form, words) {
  change({ said: { ...state.said, [form]: words } });
}

/** @param {SubmitEvent} event @returns {Record<string, string>} what was typed, by field */
export function submitted(event) {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  return Object.fromEntries(
    [...new FormData(form)].map(([name, value]) => [
      name,
      /password/iu.test(name) ? String(value) : String(value).trim(),
    ]),
  );
}

/** Keeps what is being typed, for what is said meanwhile. @param {Event} event */
export function typing(event) {
  const form = /** @type {HTMLFormElement} */ (event.currentTarget);
  const fields = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value).trim()]));
  change({ typed: { ...state.typed, [form.name]: fields } });
}

export const isTrading = () => state.stateMachine?.kind === "trading";
export const isCustom = () => state.stateMachine?.kind === "custom";

/** The address of a user's first tab, which is also where a visitor logs in. */
export const firstView = () => (isTrading() ? "trade" : "service");

export const isAdministrator = () => state.who?.role === "administrator";

/** Whether the viewer may give orders to the cluster. */
export const isOperator = () => ["operator", "administrator"].includes(state.who?.role ?? "");
