// Keeps the page connected: to its own console, and while that is gone to another one of the cluster.
import { isRendering } from "./state.js";

const AGAIN_MILLIS = 300;
const POLL_MILLIS = 1_000;

/** Between two attempts at a WebSocket while polling works. */
const PROBE_MILLIS = 10_000;

/** A console that says nothing for so long is gone, whatever its connection looks like: it speaks each second. */
const SILENCE_MILLIS = 4_000;

/** Consoles give up on the nodes sooner. */
const ANSWER_MILLIS = 12_000;

/** The status with which a console refuses a timestamp. The text of the refusal is its own time. */
const UNTIMELY = 412;

/** This page's own console, with the path under which a reverse proxy serves it. */
export const HOME = new URL(".", location.href).href.slice(0, -1);

let current = HOME;
/** @type {string[]} */
let others = [];

/** How far the console's clock is ahead of the browser's. */
let clockOffsetMillis = 0;

/** Whether the latest news came by polling. */
let isPolling = false;

/** The console says no, in words for people: asking again is of no use. */
export class Refused extends Error {}

/** The console or the cluster cannot take the request now. */
export class Busy extends Error {}

/** @param {string[]} consoles the cluster's others */
export function learn(consoles) {
  others = consoles;
}

/** The address of the console that answers now. */
export const place = () => current;

/** @param {string} failed a console that gave no answer */
function turnFrom(failed) {
  if (failed === current) {
    const ring = [HOME, ...others.filter((other) => other !== HOME)];
    current = ring[(ring.indexOf(current) + 1) % ring.length] ?? HOME;
  }
}

/** Every request goes through here. One that a view starts is a bug, and is reported as one. @param {string} address @param {RequestInit} options */
export function httpRequest(address, options) {
  if (isRendering()) reportError(new Error(`rendering has started a request for ${address}: see afterRendering`));
  return fetch(address, { credentials: "include", ...options });
}

/** Each attempt has a timestamp, so that the console refuses one that was held up. @param {string} call @param {object} question */
async function post(call, question) {
  const asked = current;
  try {
    return await httpRequest(`${asked}/call/${call}`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ ...question, sentMillis: Date.now() + clockOffsetMillis }),
      signal: AbortSignal.timeout(ANSWER_MILLIS),
    });
  } catch (lost) {
    turnFrom(asked);
    throw lost;
  }
}

/**
 * @param {string} call
 * @param {object} question
 * @returns {Promise<any>} fails with Refused, or with another error if asking again may help
 */
export async function ask(call, question) {
  let response = await post(call, question);
  if (response.status === UNTIMELY) {
    clockOffsetMillis = Number(await response.text()) - Date.now() || 0;
    response = await post(call, question);
  }
  if (response.ok) return response.json();
  if (response.status === UNTIMELY) throw new Busy("the request took too long on its way");
  const words = (await response.text()).trim();
  if (response.status === 503) throw new Busy(words);
  throw response.status < 500 ? new Refused(words) : new Error(words);
}

/** @param {string} address @returns {WebSocket | null} null if the browser forbids it */
function connect(address) {
  try {
    return new WebSocket(address);
  } catch {
    return null;
  }
}

/** Asks for what a feed's WebSocket would have sent. @type {typeof follow} */
function poll(feed, parameters, heard, lost) {
  let isOver = false;
  /** A position counts only at the console that gave it. @type {{ console: string, next: object } | null} */
  let last = null;
  const read = async () => {
    if (isOver) return;
    const asked = current;
    const next = last?.console === asked ? last.next : null;
    const answer = await ask(feed, { ...parameters, ...next }).catch(() => null);
    if (isOver) return;
    setTimeout(read, POLL_MILLIS);
    last = answer && { console: asked, next: answer.next };
    isPolling = answer !== null;
    if (answer === null) {
      turnFrom(asked);
      lost();
      return;
    }
    for (const [i, news] of answer.messages.entries()) heard(news, next === null && i === 0);
  };
  void read();
  return () => {
    isOver = true;
  };
}

/**
 * Hears what a console tells, for as long as the page wants, whichever console tells it. It polls from when a WebSocket has
 * brought nothing until one does: some phones and proxies let only plain requests through.
 *
 * @param {string} feed the name of both its WebSocket and its call
 * @param {Record<string, string>} parameters
 * @param {(news: any, isFirst: boolean) => void} heard isFirst: what was heard before does not count any more
 * @param {() => void} lost called each time when no console tells any more
 * @returns {() => void} ends it
 */
export function follow(feed, parameters, heard, lost) {
  const path = `/${feed}?${new URLSearchParams(parameters)}`.replace(/\?$/u, "");
  let stopPolling = isPolling ? poll(feed, parameters, heard, lost) : null;
  /** @type {WebSocket | null} */
  let socket = null;
  let silence = 0;
  const open = () => {
    const asked = current;
    const opened = connect(`${asked.replace(/^http/, "ws")}${path}`);
    if (opened === null) {
      stopPolling ??= poll(feed, parameters, heard, lost);
      return;
    }
    socket = opened;
    let isFirst = true;
    const end = () => {
      if (socket !== opened) return;
      socket = null;
      clearTimeout(silence);
      opened.close();
      if (isFirst) {
        stopPolling ??= poll(feed, parameters, heard, lost);
      } else {
        turnFrom(asked);
        lost();
      }
      silence = setTimeout(open, isPolling ? PROBE_MILLIS : AGAIN_MILLIS);
    };
    const listen = () => {
      clearTimeout(silence);
      silence = setTimeout(end, SILENCE_MILLIS);
    };
    opened.addEventListener("message", ({ data }) => {
      if (socket !== opened) return;
      listen();
      if (isFirst) isPolling = false;
      stopPolling?.();
      stopPolling = null;
      heard(JSON.parse(data), isFirst);
      isFirst = false;
    });
    opened.addEventListener("close", end);
    listen();
  };
  open();
  return () => {
    const last = socket;
    socket = null;
    clearTimeout(silence);
    last?.close();
    stopPolling?.();
  };
}
