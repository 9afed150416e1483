// Other computers than the nodes', each as it tells of itself.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { copyable, panel, tell } from "./admin.js";
import { age } from "./figures.js";
import { hostCells, hostHeadings } from "./host.js";
import { ask, place } from "./link.js";
import { say, state } from "./state.js";

export function machines() {
  const [now = []] = state.machines.slice(-1);
  return now.length === 0
    ? ""
    : panel(
        "other-hosts",
        "Other hosts",
        html`<table class="hosts">
          <thead>
            <tr><th scope="col">Host</th>${hostHeadings()}</tr>
          </thead>
          <tbody>
            ${repeat(
              now,
              ({ id }) => id,
              (machine) => html`<tr class=${machine.answers ? "" : "missing"}>
                <th scope="row" title="Host id: ${machine.id}">
                  ${machine.name}
                  <span class="faint">
                    ${machine.answers ? "" : `unreachable for ${age((state.frames.at(-1)?.timeMillis ?? 0) - machine.heardMillis)}`}
                  </span>
                </th>
                ${hostCells(
                  machine.host,
                  state.machines.map((then) => past(then, machine.id)),
                )}
              </tr>`,
            )}
          </tbody>
        </table>`,
      );
}

/** @param {import("./state.js").Machine[]} then @param {string} id */
function past(then, id) {
  const machine = then.find((each) => each.id === id);
  return machine?.answers ? machine.host : undefined;
}

export function addHost() {
  const line = state.said.machine ?? "";
  const isHere = /^https?:[/][/](127[.]|localhost|\[::1\])/u.test(place());
  return panel(
    "add-host",
    "Host monitoring",
    html`<p class="faint">Show the CPU, memory and disk use of another Linux host on this page.</p>
      <p class="buttons"><button @click=${invite}>Add a host</button></p>
      ${
        line === ""
          ? ""
          : html`${copyable("invitation", line)}
            <p class="note">
              Run this on the host within ten minutes. It installs nothing, and ends with its terminal.
              ${isHere ? "This address is local: for other hosts, start a console with --listen." : ""}
            </p>`
      }`,
  );
}

async function invite() {
  try {
    const { line } = await ask("invite", { address: place() });
    say("machine", line);
  } catch (failure) {
    tell(failure);
  }
}
