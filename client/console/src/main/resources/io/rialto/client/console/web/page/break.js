// Orders to the cluster: on this computer's own, to break it and see what comes of that.
import { html } from "./lit-html.js";
import { whole } from "./figures.js";
import { ask } from "./link.js";
import { say, state, submitted } from "./state.js";

/** @typedef {import("./state.js").Proof} Proof */

const mayBreak = () => state.playground !== null && state.who?.role === "administrator";

export function orders() {
  return html`
    <p class="hint" role="status" id="said">${state.said.orders ?? ""}</p>
    ${mayBreak() ? playground() : ""} ${handOver()}
  `;
}

/**
 * @param {string} call
 * @param {object} order
 */
async function tell(call, order) {
  try {
    say("orders", "…");
    const { said } = await ask(call, order);
    say("orders", said);
  } catch (failure) {
    say("orders", failure instanceof Error ? failure.message : String(failure));
  }
}

/** @param {string} what @param {string} member */
const act = (what, member) => () => tell("break", { do: what, member });

/** A button for each process that is down, for whoever may start it. */
export function startButtons() {
  const down = mayBreak() ? (state.playground?.members ?? []).filter(({ isRunning }) => !isRunning) : [];
  return down.length === 0 ? "" : html`<p class="buttons">${down.map(({ id }) => html`<button @click=${act("start", id)}>Start ${id}</button>`)}</p>`;
}

function playground() {
  const { members, proof } = /** @type {import("./state.js").Playground} */ (state.playground);
  const nodes = members.filter(({ isNode }) => isNode);
  const leader = state.frames.at(-1)?.nodes.find(({ answers, role }) => answers && role === "leader")?.id;
  return html`
    <section aria-labelledby="proof">
      <h2 id="proof">Is anything lost?</h2>
      <p>Have commands sent, and kill who you like meanwhile. In the end each one is looked for in the audit log.</p>
      <p>
        <button class="main" ?disabled=${proof !== null && !proof.isOver} @click=${act("prove", "")}>Send commands</button>
        <button @click=${act("kill", "leader")}>Kill the leader</button>
        <button @click=${act("kill", "majority")}>Kill ${Math.floor(nodes.length / 2) + 1} of ${nodes.length}</button>
      </p>
      ${proof === null ? "" : verdict(proof)}
    </section>
    <table>
      <caption>Processes</caption>
      <thead>
        <tr><th scope="col">Process</th><th scope="col">Is</th><th scope="col">Do</th></tr>
      </thead>
      <tbody>
        ${members.map(({ id, isRunning, isPaused }) => {
          const button = (/** @type {string} */ what, /** @type {string} */ name) =>
            html`<button aria-label="${name} ${id}" @click=${act(what, id)}>${name}</button>`;
          return html`<tr class=${isRunning && !isPaused ? "" : "missing"}>
            <th scope="row">${id}</th>
            <td data-heading="Is">${isPaused ? "paused" : isRunning ? "running" : "gone"}
              ${isRunning && id === leader ? html`<span class="badge">leads</span>` : ""}
            </td>
            <td data-heading="Do">
              ${isRunning ? button("kill", "Kill") : button("start", "Start")}
              ${isRunning && !isPaused ? button("pause", "Pause") : ""} ${isPaused ? button("resume", "Go on") : ""}
            </td>
          </tr>`;
        })}
      </tbody>
    </table>
  `;
}

/** @param {Proof} proof */
function verdict(proof) {
  return html`<dl class="service">
      <div><dt>Answered</dt><dd id="answered">${whole(proof.answered)} <small>of ${whole(proof.sent)}</small></dd></div>
      <div><dt>Longest time without an answer</dt><dd id="silence">${whole(proof.silenceMillis)} ms</dd></div>
      <div><dt>In flight then</dt><dd>${whole(proof.underWayThen)}</dd></div>
      <div><dt>Killed from this page</dt><dd id="killed">${proof.killed || "nobody"}</dd></div>
    </dl>
    <p class="fault">${proof.fault ?? ""}</p>
    <ul class="claims">
      ${proof.claims.map(
        ({ holds, claim, detail }) => html`<li class=${holds ? "holds" : "fault"}>
          <span aria-hidden="true">${holds ? "✓" : "✗"}</span> ${claim}${holds ? "" : ": no"}
          <span class="faint">${detail}</span>
        </li>`,
      )}
    </ul>`;
}

/** What every cluster can be ordered to do. Whoever does it types which cluster is meant. */
function handOver() {
  const [now] = state.frames.slice(-1);
  const { environment, clusterId } = state.about;
  const name = environment || clusterId;
  const needsName = state.playground === null;
  /** @param {SubmitEvent} event */
  const order = (event) => {
    const { node, confirmed } = submitted(event);
    const call = /** @type {HTMLButtonElement} */ (event.submitter).value;
    if (needsName && confirmed !== name) {
      say("orders", `Type ${name} to confirm.`);
    } else {
      void tell(call, { node });
    }
  };
  return html`<form class="order" @submit=${order}>
    <h2>Orders to a node</h2>
    <div class="fields">
      <label>Node
        <select name="node">${(now?.nodes ?? []).map(({ id }) => html`<option>${id}</option>`)}</select>
      </label>
      ${needsName ? html`<label>Type ${name} to confirm <input name="confirmed" autocomplete="off" required></label>` : ""}
      <button name="call" value="lead">Have it lead</button>
      <button name="call" value="snapshot">Take a snapshot</button>
    </div>
  </form>`;
}
