// Other computers than the nodes', each as it tells of itself.
import { html } from "./lit-html.js";
import { age } from "./figures.js";
import { hostCells, hostHeadings } from "./host.js";
import { ask, place } from "./link.js";
import { isOperator, say, state } from "./state.js";

export function machines() {
  const [now = []] = state.machines.slice(-1);
  const mayAdd = isOperator();
  if (now.length === 0 && !mayAdd) return "";
  return html`
    ${now.length === 0
      ? html`<h2>Other machines</h2>`
      : html`<table>
          <caption>Other machines</caption>
          <thead>
            <tr><th scope="col">Machine</th>${hostHeadings()}</tr>
          </thead>
          <tbody>
            ${now.map(
              (machine) => html`<tr class=${machine.answers ? "" : "missing"}>
                <th scope="row" title="Machine id: ${machine.id}">
                  ${machine.name}
                  <span class="faint">
                    ${machine.answers ? "" : `unreachable for ${age((state.frames.at(-1)?.timeMillis ?? 0) - machine.heardMillis)}`}
                  </span>
                </th>
                ${hostCells(machine.host, state.machines.map((then) => past(then, machine.id)))}
              </tr>`,
            )}
          </tbody>
        </table>`}
    ${mayAdd ? invitation() : ""}
  `;
}

/** @param {import("./state.js").Machine[]} then @param {string} id */
function past(then, id) {
  const machine = then.find((each) => each.id === id);
  return machine?.answers ? machine.host : undefined;
}

function invitation() {
  const line = state.said.machine ?? "";
  const isHere = /^https?:[/][/](127[.]|localhost|\[::1\])/u.test(place());
  return html`<p><button @click=${invite}>Add a machine</button></p>
    ${line === ""
      ? ""
      : html`<p>Paste this on any Linux machine, within ten minutes. It installs nothing, and ends with its terminal.</p>
          <pre><code id="invitation">${line}</code></pre>
          <p><button @click=${copy}>Copy</button></p>
          ${isHere ? html`<p>Only this computer reaches that address: for others start a console with --listen.</p>` : ""}`}`;
}

/** Over plain HTTP there is no clipboard, and the line is only selected. */
function copy() {
  const line = /** @type {HTMLElement} */ (document.getElementById("invitation"));
  getSelection()?.selectAllChildren(line);
  navigator.clipboard?.writeText(line.textContent ?? "").catch(() => {});
}

async function invite() {
  try {
    const { line } = await ask("invite", { address: place() });
    say("machine", line);
  } catch (failure) {
    say("machine", String(failure));
  }
}
