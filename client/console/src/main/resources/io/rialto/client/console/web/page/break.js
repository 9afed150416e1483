// Operations on nodes; on a local cluster also fault injection, with a test for lost commands.
// The test is `rialto prove`. It has no verdict if its commands are rejected before they reach the log, or if the check after Stop takes
// over 30 seconds, as it does without a quorum. It sends trading commands, so a custom state machine is not offered it.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { adminPage, field, panel, tell } from "./admin.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { ask } from "./link.js";
import { isAdministrator, isTrading, state, submitted } from "./state.js";
import { table } from "./table.js";

/**
 * @typedef {import("./state.js").Proof} Proof
 * @typedef {import("./state.js").Playground} Playground
 */

/** By the names that they have in the JSON of `prove`. */
const CLAIMS = new Map([
  ["every command was answered", "Every command got a reply"],
  ["none that was answered is lost", "No acknowledged command was lost"],
  ["none was done twice", "No command was applied twice"],
  ["all replicas hold the same", "The replicas' state hashes match"],
]);

export const mayBreak = () => state.playground !== null && isAdministrator();

export function operations() {
  const { playground } = state;
  return adminPage(
    playground && mayBreak()
      ? html`<div class="halves">${isTrading() ? test(playground) : faults(playground)}<div class="stack">${processes(playground)} ${nodeOperations()}</div></div>`
      : html`<div class="halves">${nodeOperations()}</div>`,
  );
}

/**
 * @param {string} call
 * @param {object} order
 */
async function send(call, order) {
  try {
    tell("Sending…");
    tell((await ask(call, order)).said);
  } catch (failure) {
    tell(failure);
  }
}

/** @param {string} what @param {string} member */
const act = (what, member) => () => send("break", { do: what, member });

/** A button for each process that is down, for whoever may start it. */
export function startButtons() {
  const down = mayBreak() ? (state.playground?.members ?? []).filter(({ isRunning }) => !isRunning) : [];
  return down.length === 0
    ? ""
    : html`<p class="buttons">${repeat(
        down,
        ({ id }) => id,
        ({ id }) => action(`Start ${id}`, act("start", id)),
      )}</p>`;
}

/** @param {Playground["members"]} members */
function killButtons(members) {
  const nodes = members.filter(({ isNode }) => isNode).length;
  return html`${action("Kill the leader", act("kill", "leader"), { kind: "danger" })}
  ${action(`Kill ${Math.floor(nodes / 2) + 1} of ${nodes}`, act("kill", "majority"), { kind: "danger" })}`;
}

/** @param {Playground} playground */
const faults = ({ members }) =>
  panel(
    "faults",
    "Faults",
    html`<p>Kill or pause nodes, and call <a href="#service">the service</a> meanwhile.</p>
      <p class="note">To check under faults that no command is lost or applied twice, run <code>rialto chaos --machine JAR</code>.</p>
      <p class="buttons">${killButtons(members)}</p>`,
  );

/** @param {Playground} playground */
function test({ members, proof }) {
  const isRunning = proof !== null && !proof.isOver;
  return panel(
    "proof",
    "Durability test",
    html`<p>Send commands, and kill or pause processes meanwhile. The test then looks up every command in the audit log.</p>
      <p class="note">It needs no prices, and uses only the accounts prove-001 to prove-100.</p>
      <p class="buttons">
        ${action("Send commands", act("prove", ""), { kind: "main", isOff: isRunning })}
        ${action("Stop", act("stop-proof", ""), { isOff: !isRunning || proof.isStopped })}
        ${killButtons(members)}
      </p>
      ${proof === null ? "" : verdict(proof)}`,
  );
}

/** @param {Proof} proof */
function verdict(proof) {
  return html`<dl class="metrics">
      <div><dt>Replies</dt><dd id="answered">${whole(proof.answered)} <span>${proof.sent ? `of ${whole(proof.sent)}` : ""}</span></dd></div>
      <div><dt>Longest stall</dt><dd id="silence">${whole(proof.silenceMillis)} ms</dd></div>
      <div><dt>Stalled commands</dt><dd>${whole(proof.underWayThen)}</dd></div>
      <div><dt>Killed</dt><dd id="killed">${proof.killed || "none"}</dd></div>
    </dl>
    ${proof.isOver ? "" : html`<progress aria-label="Replies" max=${proof.sent || 1} value=${proof.answered}></progress>`}
    <p class="fault">${proof.fault ?? ""}</p>
    <ul class="claims">
      ${proof.claims.map(
        ({ holds, claim, detail }) => html`<li class=${holds ? "holds" : "fault"}>
          <span class="badge ${holds ? "" : "down"}">${holds ? "passed" : "failed"}</span>
          <p>${CLAIMS.get(claim) ?? claim}<small>${detail}</small></p>
        </li>`,
      )}
    </ul>`;
}

/** @param {Playground["members"][number]} member */
function processRow({ id, isRunning, isPaused }) {
  const isLeader = state.frames.at(-1)?.nodes.some((node) => node.id === id && node.answers && node.role === "leader");
  const button = (/** @type {string} */ name, isOff = false) =>
    action(name, act(name.toLowerCase(), id), { isOff, label: `${name} ${id}` });
  return [
    id,
    isRunning && !isPaused
      ? html`running ${isLeader ? html`<span class="badge">leader</span>` : ""}`
      : html`<span class="badge down">${isRunning ? "paused" : "stopped"}</span>`,
    html`${button(isPaused ? "Resume" : "Pause", !isRunning)} ${button(isRunning ? "Kill" : "Start")}`,
  ];
}

/** @param {Playground} playground */
const processes = ({ members }) =>
  panel(
    "processes",
    "Processes",
    table(["Process", "Status", "#Actions"], members, ({ id }) => id, processRow, "No processes."),
  );

/** Unless the cluster is local, the operator types which one is meant. */
function nodeOperations() {
  const { environment, clusterId } = state.about;
  const name = environment || clusterId;
  const needsName = state.playground === null;
  /** @param {SubmitEvent} event */
  const order = (event) => {
    const { node, confirmed } = submitted(event);
    if (needsName && confirmed !== name) tell(`Type ${name} to confirm.`);
    else void send(/** @type {HTMLButtonElement} */ (event.submitter).value, { node });
  };
  return panel(
    "node-operations",
    "Node operations",
    html`<form @submit=${order}>
      <div class="form-grid">
        <label class="field">Node
          <select name="node">${repeat(
            state.frames.at(-1)?.nodes ?? [],
            ({ id }) => id,
            ({ id }) => html`<option>${id}</option>`,
          )}</select>
        </label>
        ${needsName ? field(`Type ${name} to confirm`, "confirmed") : ""}
      </div>
      <p class="buttons"><button value="lead">Make leader</button><button value="snapshot">Take a snapshot</button></p>
    </form>`,
  );
}
