// The tab of a custom state machine: its methods, a form for the chosen one, and what came of its latest call.
import { html } from "./lit-html.js";
import { live } from "./directives/live.js";
import { userFault } from "./account.js";
import { polled } from "./calls.js";
import { whole } from "./figures.js";
import { once, submit } from "./gesture.js";
import { Refused, ask, httpRequest, place } from "./link.js";
import { deliver, latest, newRequestId } from "./orders.js";
import { replyView } from "./reply-view.js";
import { Unfit, newDraft, valueOf } from "./request-draft.js";
import { requestControls } from "./request-form.js";
import { change, isAdministrator, state } from "./state.js";

/**
 * @typedef {import("./request-draft.js").Method} Method
 * @typedef {import("./request-draft.js").Schema} Schema
 * @typedef {import("./state.js").Answer} Answer
 * @typedef {{ draft: import("./request-draft.js").Draft, isSending: boolean, outcome: unknown }} Form
 */

/** A new jar has the schema read at once, so this only makes up for a console that was behind. */
const SCHEMA_MILLIS = 60_000;
const READ_MILLIS_MAX = 12_000;

/** By method. @type {Map<string, Form>} */
const forms = new Map();

/** For whom an administrator's commands act; null until one is typed. @type {string | null} */
let typedUser = null;

/** @param {string} method */
function formOf(method) {
  const form = forms.get(method) ?? { draft: newDraft(), isSending: false, outcome: "" };
  forms.set(method, form);
  return form;
}

/** The default is that of the command line. */
const actingUser = () => (isAdministrator() ? typedUser : null) ?? (state.who?.user || "guest");

/** @param {Method} method */
const originOf = ({ name }) => `service ${name}`;

export const serviceName = () => state.stateMachine?.name || "Service";

/** @returns {Promise<Schema>} */
async function readSchema() {
  const response = await httpRequest(`${place()}/forms.json`, { signal: AbortSignal.timeout(READ_MILLIS_MAX) });
  if (!response.ok) throw new Error(response.statusText);
  const schema = await response.json();
  // Another console of the cluster may not know the jar yet.
  if (schema.digest !== state.stateMachine?.digest) throw new Error("the schema is of another jar");
  return schema;
}

/** @param {string} badge @param {string} text @param {unknown} [more] */
const outcome = (badge, text, more = "") =>
  html`<p class="result"><span class="badge ${badge === "done" ? "" : "down"}">${badge}</span> <span>${text}</span></p>${more}`;

/** @param {Answer} answer @param {Method} method @param {Schema} schema */
function answerView({ kind, name, detail, message, logIndex, reply, warning }, method, schema) {
  if (kind === "done") {
    const caution = warning ? html`<p class="caution">${warning}</p>` : "";
    return outcome("done", logIndex ? `at log index ${whole(logIndex)}` : "", [
      caution,
      replyView(reply, method.reply, schema),
    ]);
  }
  const text = message.replace(`${name}: `, "");
  if (kind !== "rejected") return outcome("failed", method.isQuery ? text : `Nothing was applied: ${text}`);
  // Only a node knows a method's signers: they are not in the schema.
  const needsSignature = name === "INVALID_ARGUMENT" && text.includes("needs a valid signature");
  return outcome(
    "rejected",
    "",
    html`<div class="reply"><dl>
        <div><dt>reason</dt><dd><samp id="reason">${detail || name}</samp></dd></div>
        <div><dt>message</dt><dd><samp>${text}</samp></dd></div>
      </dl></div>
      ${
        needsSignature
          ? html`<p class="caution">This method needs a signature, and the console has no key. Its source sends it with the SDK's <code>Commands.fact</code>.</p>`
          : ""
      }`,
  );
}

/** @param {Method} method @param {unknown} request @param {Schema} schema */
async function sendQuery(method, request, schema) {
  try {
    return answerView(await ask("method", { method: method.name, request }), method, schema);
  } catch (failure) {
    return outcome(
      "failed",
      failure instanceof Refused ? failure.message : "The console or the cluster does not answer. Try again.",
    );
  }
}

/** Every attempt has the same request id and the same request, whatever is typed meanwhile. @param {Method} method @param {unknown} request @param {Schema} schema */
async function sendCommand(method, request, schema) {
  const question = { method: method.name, user: actingUser(), request, requestId: newRequestId() };
  const answer = await deliver({ user: state.person }, originOf(method), question.requestId, () =>
    ask("method", question),
  );
  return answer ? answerView(answer, method, schema) : outcome("no reply", latest(originOf(method))?.trouble ?? "");
}

/** @param {Method} method @param {Schema} schema */
async function send(method, schema) {
  const form = formOf(method.name);
  try {
    const fault = method.isQuery ? "" : userFault(actingUser());
    if (fault !== "") throw new Unfit("As user", fault.replace(/\.$/u, ""));
    const request = valueOf(form.draft, method.request, schema);
    form.isSending = true;
    change({});
    form.outcome = await (method.isQuery ? sendQuery : sendCommand)(method, request, schema);
  } catch (failure) {
    if (!(failure instanceof Unfit)) throw failure;
    form.outcome = outcome("not sent", failure.message);
  } finally {
    form.isSending = false;
    change({});
  }
}

function userField() {
  const keep = (/** @type {Event} */ event) => (typedUser = /** @type {HTMLInputElement} */ (event.target).value);
  return html`<label class="field">As user
    <input autocomplete="off" autocapitalize="none" spellcheck="false" maxlength="64" required .value=${live(actingUser())} @input=${keep}>
  </label>`;
}

/** @param {Method} method @param {Schema} schema */
function methodPanels(method, schema) {
  const form = formOf(method.name);
  const waiting = html`<p class="faint">${(!method.isQuery && latest(originOf(method))?.trouble) || "Sending…"}</p>`;
  return html`<section class="panel" aria-labelledby="method">
      <h2 id="method">${method.name} <small>${method.isQuery ? "query" : "command"}</small></h2>
      <form name="request" @submit=${once(() => send(method, schema), form.isSending)}>
        <div class="request">${requestControls(form.draft, method.request, schema)}</div>
        <div class="buttons">${!method.isQuery && isAdministrator() ? userField() : ""} ${submit("Send", "main", form.isSending)}</div>
      </form>
    </section>
    <section class="panel" aria-labelledby="reply">
      <h2 id="reply">Reply</h2>
      <div id="outcome" aria-live="polite">${form.isSending ? waiting : form.outcome || html`<p class="faint">Nothing was sent yet.</p>`}</div>
    </section>`;
}

/** @param {string} title @param {Method[]} methods @param {Method | undefined} chosen */
const methodLinks = (title, methods, chosen) =>
  methods.length === 0
    ? ""
    : html`<h3>${title}</h3>
        <div class="links">
          ${methods.map(({ name }) => html`<a href="#service/${name}" aria-current=${name === chosen?.name ? "page" : "false"}>${name}</a>`)}
        </div>`;

/** A command of a method that a new jar has dropped may still be in flight. @param {string} name */
function missingMethod(name) {
  const form = forms.get(name);
  return html`<section class="panel">
    <p class="empty">${name ? html`The jar in force has no method <samp>${name}</samp>.` : "The service has no methods."}</p>
    ${form?.isSending ? html`<p class="faint">Its last call has no reply yet.</p>` : form?.outcome}
  </section>`;
}

export function service() {
  const { digest = "", fault = "" } = state.stateMachine ?? {};
  if (fault !== "") return html`<p class="caution">The methods cannot be called: ${fault}.</p>`;
  const { value: schema, fault: unread } = polled("schema", SCHEMA_MILLIS, readSchema, digest);
  if (schema === null) return html`<p class="empty">${unread ? "The schema cannot be read now." : "Loading…"}</p>`;
  const named = state.view === "service" ? (location.hash.split("/")[1] ?? "") : "";
  const chosen = schema.methods.find(({ name }) => name === named || named === "");
  return html`<div class="admin service">
    <nav class="panel" aria-label="Methods">
      <h2>${serviceName()} <small>${schema.digest && `jar ${schema.digest.slice(0, 12)}`}</small></h2>
      ${methodLinks(
        "Commands",
        schema.methods.filter(({ isQuery }) => !isQuery),
        chosen,
      )}
      ${methodLinks(
        "Queries",
        schema.methods.filter(({ isQuery }) => isQuery),
        chosen,
      )}
    </nav>
    ${chosen ? methodPanels(chosen, schema) : missingMethod(named)}
  </div>`;
}
