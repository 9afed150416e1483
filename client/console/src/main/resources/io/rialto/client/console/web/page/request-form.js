// The controls for a request of any schema. A message appears only once it is set, so a recursive type has a form too.
import { html } from "./lit-html.js";
import { live } from "./directives/live.js";
import { repeat } from "./directives/repeat.js";
import { choiceOf, choicesOf, chosenOf, fieldOf, isList, newDraft } from "./request-draft.js";
import { change } from "./state.js";

/**
 * @typedef {import("./request-draft.js").Draft} Draft
 * @typedef {import("./request-draft.js").Field} Field
 * @typedef {import("./request-draft.js").Schema} Schema
 * @typedef {import("./request-draft.js").Type} Type
 * @typedef {{ schema: Schema, depth: number }} Level its depth is 0 for the request's own fields
 */

const PLACEHOLDERS = new Map([
  ["bytes", "Base64"],
  ["timestamp", "2030-01-31T09:30:00Z"],
  ["duration", "1.5s"],
  ["fieldMask", "path,otherPath"],
  ["json", "JSON"],
]);

/** @param {Event} event */
const typedIn = (event) => /** @type {HTMLInputElement} */ (event.target).value;

/** @param {string} name @param {string} typeName */
const caption = (name, typeName) => html`<span><b>${name}</b> ${typeName}</span>`;

/** @param {Type} type */
const shortName = ({ name }) => name.slice(name.lastIndexOf(".") + 1);

/** @param {string} text @param {string} label @param {() => unknown} edit changes a draft */
function editButton(text, label, edit) {
  const press = () => {
    edit();
    change({});
  };
  return html`<button type="button" aria-label=${label} @click=${press}>${text}</button>`;
}

/** As in a field of one line, Enter sends the form. Shift and Enter begin a line. @param {KeyboardEvent} event */
function sendOnEnter(event) {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  event.preventDefault();
  if (!event.repeat) /** @type {HTMLTextAreaElement} */ (event.target).form?.requestSubmit();
}

/** @param {string[]} choices @param {string} chosen */
const options = (choices, chosen) =>
  choices.map((choice) => html`<option value=${choice} .selected=${live(choice === chosen)}>${choice}</option>`);

/** @param {Draft} draft @param {Type} type @param {Schema} schema */
function control(draft, type, schema) {
  const keep = (/** @type {Event} */ event) => (draft.text = typedIn(event));
  const choices = choicesOf(type, schema);
  if (choices) return html`<select @input=${keep}>${options(choices, choiceOf(draft, choices))}</select>`;
  const placeholder = PLACEHOLDERS.get(type.kind) ?? "";
  // An input would drop the line breaks of a pasted text.
  return type.kind === "string" || type.kind === "json"
    ? html`<textarea rows="1" autocapitalize="none" spellcheck="false" placeholder=${placeholder} .value=${live(draft.text)}
        @input=${keep} @keydown=${sendOnEnter}></textarea>`
    : html`<input autocomplete="off" autocapitalize="none" spellcheck="false" placeholder=${placeholder}
        .value=${live(draft.text)} @input=${keep}>`;
}

/** @param {string} name @param {string} typeName @param {unknown} content @param {unknown} [button] */
const group = (name, typeName, content, button = "") =>
  html`<div class="group" role="group" aria-label=${name}>
    <div class="group-head">${caption(name, typeName)}${button}</div>
    ${content}
  </div>`;

/** @param {string} name @param {Draft} draft @param {Type} type @param {Level} level @param {unknown} [button] @returns {unknown} */
function value(name, draft, type, { schema, depth }, button = "") {
  if (type.kind === "message")
    return group(name, shortName(type), fields(draft, type, { schema, depth: depth + 1 }), button);
  return html`<div class="value">
    <label class="field">${caption(name, shortName(type))}${control(draft, type, schema)}</label>${button}
  </div>`;
}

/** @param {Field} field @param {Level} level */
const isTooDeep = ({ type }, { schema, depth }) => type.kind === "message" && depth >= schema.depthMax;

/** @param {Level} level */
const depthNote = ({ schema }) =>
  html`<small>The form ends at ${schema.depthMax} levels. The HTTP API takes deeper requests.</small>`;

/** @param {Draft} message @param {Field} field @param {Level} level */
function optional(message, field, level) {
  const { name, type, label } = field;
  const draft = message.fields.get(name);
  if (draft)
    return value(
      name,
      draft,
      type,
      level,
      editButton("Unset", `Unset ${name}`, () => message.fields.delete(name)),
    );
  const button = isTooDeep(field, level)
    ? depthNote(level)
    : editButton("Set", `Set ${name}`, () => fieldOf(message, name));
  return group(name, `${shortName(type)}, ${label === "required" ? "required" : "not set"}`, "", button);
}

/** @param {Draft} draft @param {Field} field @param {Level} level */
function list(draft, field, level) {
  const { name, type, key } = field;
  /** @param {Draft} item @param {number} i */
  const row = (item, i) => {
    const title = `${name} ${i + 1}`;
    const remove = editButton(
      "Remove",
      `Remove ${title}`,
      () => (draft.items = draft.items.filter((other) => other !== item)),
    );
    if (key === undefined) return value(title, item, type, level, remove);
    return group(
      title,
      "",
      [value("key", fieldOf(item, "key"), key, level), value("value", fieldOf(item, "value"), type, level)],
      remove,
    );
  };
  const add = isTooDeep(field, level)
    ? depthNote(level)
    : editButton("Add", `Add to ${name}`, () => draft.items.push(newDraft()));
  const typeName = key ? `map of ${shortName(key)} to ${shortName(type)}` : `list of ${shortName(type)}`;
  return group(
    name,
    typeName,
    repeat(draft.items, (item) => item, row),
    add,
  );
}

/** @param {Draft} message @param {Field[]} all @param {string} name @param {Level} level */
function oneof(message, all, name, level) {
  const members = all.filter((field) => field.oneof === name);
  const offered = members.filter((field) => !isTooDeep(field, level)).map((field) => field.name);
  const chosen = chosenOf(message, all, name);
  const choose = (/** @type {Event} */ event) => {
    for (const member of members) message.fields.delete(member.name);
    if (typedIn(event) !== "") fieldOf(message, typedIn(event));
    change({});
  };
  const select = html`<select aria-label=${name} @input=${choose}>
    <option value="" .selected=${live(chosen === undefined)}>(none)</option>
    ${options(offered, chosen?.name ?? "")}
  </select>`;
  const content = chosen ? value(chosen.name, fieldOf(message, chosen.name), chosen.type, level) : "";
  return group(name, "one of", [content, offered.length < members.length ? depthNote(level) : ""], select);
}

/** @param {Draft} message @param {Type} type @param {Level} level @returns {unknown[]} */
function fields(message, type, level) {
  const all = level.schema.messages[type.name];
  return all.map((field) => {
    if (field.oneof)
      return all.find((first) => first.oneof === field.oneof) === field ? oneof(message, all, field.oneof, level) : "";
    if (isList(field)) return list(fieldOf(message, field.name), field, level);
    if (field.label === "implicit") return value(field.name, fieldOf(message, field.name), field.type, level);
    return optional(message, field, level);
  });
}

/** They write into the draft. @param {Draft} draft @param {Type} type @param {Schema} schema */
export function requestControls(draft, type, schema) {
  const level = { schema, depth: 0 };
  if (type.kind !== "message") return value("request", draft, type, level);
  return schema.messages[type.name].length === 0
    ? html`<p class="faint">The request has no fields.</p>`
    : fields(draft, type, level);
}
