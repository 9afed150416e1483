// The Cluster tab.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { adminPage, panel } from "./admin.js";
import { startButtons } from "./break.js";
import { chart, past } from "./chart.js";
import { age, clock, duration, whole } from "./figures.js";
import { hostCells, hostHeadings } from "./host.js";
import { addHost, machines } from "./machines.js";
import { priceSource } from "./price-source.js";
import { isOperator, isTrading, state } from "./state.js";

/**
 * @typedef {import("./state.js").Frame} Frame
 * @typedef {import("./state.js").Node} Node
 */

const SIGNS = new Map([
  ["good", "●"],
  ["warning", "▲"],
  ["trouble", "■"],
]);

/** Nodes are not asked at the same moment: so many entries may come in between. */
const LAG_SHOWN = 100;

export function cluster() {
  const { frames } = state;
  const now = frames[frames.length - 1];
  if (!now) return html`<p class="empty">Connecting…</p>`;
  return adminPage(html`
    <section class="panel" aria-label="Health">${verdict(now)} ${service(now)}</section>
    ${chart()} ${panel("nodes", "Nodes", nodes(now))} ${machines()}
    <div class=${isOperator() && isTrading() ? "thirds" : "halves"}>
      ${isTrading() ? priceSource(now) : ""} ${panel("cluster-events", "Events", events())} ${isOperator() ? addHost() : ""}
    </div>
  `);
}

/** @param {Frame} now */
const nodes = (now) =>
  html`<table class="hosts">
    <thead>
      <tr>
        <th scope="col">Node</th>
        <th scope="col">Role</th>
        <th scope="col" class="number">Log index</th>
        <th scope="col">State hash</th>
        ${hostHeadings()}
      </tr>
    </thead>
    <tbody>
      ${repeat(
        now.nodes,
        ({ id }) => id,
        (node) => row(node, now),
      )}
    </tbody>
  </table>`;

function events() {
  if (state.events.length === 0) return html`<p class="empty">None since this console started.</p>`;
  return html`<ol class="events scrolling" tabindex="0">
    ${[...state.events].reverse().map(({ timeMillis, text }) => html`<li><time>${clock(timeMillis)}</time> <p>${withRunbook(text)}</p></li>`)}
  </ol>`;
}

/** What tells an exit code has its page beside it. @param {string} text */
function withRunbook(text) {
  return text.includes("exit code") ? html`${text} <a href="exit-codes.md" target="_blank">Runbook</a>` : text;
}

/** @param {Frame} now */
function verdict({ verdict: { level, text, help } }) {
  return html`<section class="verdict ${level}">
    <p class="unseen" role="status">${level === "good" ? "The cluster is healthy." : text}</p>
    <p><span aria-hidden="true">${SIGNS.get(level)}</span> ${text}</p>
    ${help === "" ? "" : html`<p class="help">${help}</p>`} ${startButtons()}
  </section>`;
}

/** @param {Frame} frame */
function service(frame) {
  const { service: now, backup } = frame;
  return html`<dl class="metrics">
    <div><dt>${past("commandsPerSecond", "Commands/s")}</dt><dd>${whole(now.commandsPerSecond)}</dd></div>
    <div><dt>${past("halfMillis", "Latency, p50")}</dt><dd>${duration(now.halfMillis)}</dd></div>
    <div><dt>${past("mostMillis", "Latency, p99")}</dt><dd>${duration(now.mostMillis)}</dd></div>
    <div><dt>Last failover</dt><dd>${duration(now.successionMillis)}</dd></div>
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
    <td data-heading="Role">
      <span class=${standing(node)}>${does(node, now)}</span>
      ${node.problems.map(
        ({ cause, detail }) =>
          html`<p class="node-problem"><strong>▲ ${cause}</strong> <span class="faint">${detail}</span></p>`,
      )}
    </td>
    <td data-heading="Log index" class="number">
      ${whole(node.logIndex)}<span class="faint">${node.lag > LAG_SHOWN ? `${whole(node.lag)} behind` : ""}</span>
    </td>
    <td data-heading="State hash">${sameness(node)}</td>
    ${
      node.answers
        ? hostCells(
            node.host,
            minute.map((then) => (then?.answers ? then.host : undefined)),
          )
        : html`<td colspan="5" class="faint">no data</td>`
    }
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
  if (node.foreign) return "of another cluster";
  if (!node.answers) {
    return node.heardMillis === 0 ? "unreachable" : `unreachable for ${age(now.timeMillis - node.heardMillis)}`;
  }
  if (node.waits !== "") return node.waits;
  return ["leader", "follower", "candidate"].includes(node.role) ? node.role : "starting";
}

/** @param {Node} node */
function sameness({ hash }) {
  return { same: "matches", different: html`<strong>▲ differs</strong>` }[hash] ?? "–";
}
