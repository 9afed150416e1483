// What the first screen says of the cluster.
import { html } from "./lit-html.js";
import { startButtons } from "./break.js";
import { chart, past } from "./chart.js";
import { age, clock, duration, whole } from "./figures.js";
import { hostCells, hostHeadings } from "./host.js";
import { machines } from "./machines.js";
import { state } from "./state.js";

/**
 * @typedef {import("./state.js").Frame} Frame
 * @typedef {import("./state.js").Node} Node
 */

const SIGNS = new Map([["good", "●"], ["warning", "▲"], ["trouble", "■"]]);

/** Nodes are not asked at the same moment: so many entries may come in between. */
const LAG_SHOWN = 100;

/** What the legacy source takes for a price, in cents. */
const PRICE_CENTS = 5;

export function cluster() {
  const { frames } = state;
  const now = frames[frames.length - 1];
  if (!now) return html`<p class="faint">Waiting for the first figures.</p>`;
  return html`
    ${verdict(now)} ${service(now)} ${chart()}
    <table>
      <caption>Nodes, and the last minute of their computers</caption>
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th scope="col">Does</th>
          <th scope="col" class="number">Log index</th>
          <th scope="col">State</th>
          ${hostHeadings()}
        </tr>
      </thead>
      <tbody>
        ${now.nodes.map((node) => row(node, now))}
      </tbody>
    </table>
    ${machines()}
    <section aria-labelledby="events">
      <h2 id="events">What happened</h2>
      ${state.events.length === 0
        ? html`<p class="faint">Nothing since this console was started.</p>`
        : html`<ol class="events">
            ${[...state.events].reverse().map(
              (event) => html`<li><time>${clock(event.timeMillis)}</time> ${withRunbook(event.text)}</li>`,
            )}
          </ol>`}
    </section>
  `;
}

/** What tells an exit code has its page beside it. @param {string} text */
function withRunbook(text) {
  return text.includes("exit code") ? html`${text} <a href="exit-codes.md" target="_blank">Runbook</a>` : text;
}

/** @param {Frame} now */
function verdict({ verdict: { level, text, help } }) {
  return html`<section class="verdict ${level}">
    <p class="unseen" role="status">${level === "good" ? "All is well." : text}</p>
    <p><span aria-hidden="true">${SIGNS.get(level)}</span> ${text}</p>
    ${help === "" ? "" : html`<p class="help">${help}</p>`} ${startButtons()}
  </section>`;
}

/** @param {Frame} frame */
function service(frame) {
  const { service: now, backup } = frame;
  const proxy = frame.pricesReceived > 0 ? "answers" : "not asked yet";
  const cost = (now.pricesFetched * PRICE_CENTS) / 100;
  return html`<dl class="service">
    <div><dt>${past("commandsPerSecond", "Commands a second")}</dt><dd>${whole(now.commandsPerSecond)}</dd></div>
    <div><dt>${past("halfMillis", "Half answered within")}</dt><dd>${duration(now.halfMillis)}</dd></div>
    <div><dt>${past("mostMillis", "99 of 100 within")}</dt><dd>${duration(now.mostMillis)}</dd></div>
    <div><dt>Last change of leader</dt><dd>${duration(now.successionMillis)}</dd></div>
    <div><dt>Prices fetched, and their cost</dt><dd>${whole(now.pricesFetched)} <small>${frame.hasRealPrices ? "" : cost.toFixed(2)}</small></dd></div>
    <div><dt>Quote proxy</dt><dd id="proxy">${frame.hasPrices ? proxy : html`<span class="fault">no prices</span>`}</dd></div>
    <div>
      <dt>Last backup</dt>
      <dd id="backup">
        ${backup?.timeMillis ? `${age(frame.timeMillis - backup.timeMillis)} ago` : "none"} <small class="fault">${backup?.alarm}</small>
      </dd>
    </div>
  </dl>`;
}

/**
 * @param {Node} node
 * @param {Frame} now
 */
function row(node, now) {
  const minute = state.frames.map((frame) => frame.nodes.find(({ id }) => id === node.id));
  return html`<tr class=${node.serves ? "" : "missing"}>
    <th scope="row">${node.id}<span class="faint">${node.endpoint === node.id ? "" : node.endpoint}</span></th>
    <td data-heading="Does">
      <span class=${standing(node)}>${does(node, now)}</span>
      ${node.problems.map(
        ({ cause, detail }) => html`<p class="node-problem"><strong>▲ ${cause}</strong> <span class="faint">${detail}</span></p>`,
      )}
    </td>
    <td data-heading="Log index" class="number">
      ${whole(node.logIndex)}<span class="faint">${node.lag > LAG_SHOWN ? `${whole(node.lag)} behind` : ""}</span>
    </td>
    <td data-heading="State">${sameness(node)}</td>
    ${node.answers
      ? hostCells(node.host, minute.map((then) => (then?.answers ? then.host : undefined)))
      : html`<td colspan="5" class="faint">no figures</td>`}
  </tr>`;
}

/** @param {Node} node */
function standing({ answers, role }) {
  if (!answers) return "badge down";
  return role === "leader" ? "badge" : "";
}

/**
 * @param {Node} node
 * @param {Frame} now
 */
function does(node, now) {
  if (!node.answers) {
    return node.heardMillis === 0 ? "does not answer" : `silent for ${age(now.timeMillis - node.heardMillis)}`;
  }
  if (node.waits !== "") return node.waits;
  return { leader: "leads", follower: "follows", candidate: "wants to lead" }[node.role] ?? "starts";
}

/** @param {Node} node */
function sameness({ hash }) {
  return { same: "the same", different: html`<strong>▲ differs</strong>` }[hash] ?? "–";
}
