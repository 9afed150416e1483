// Gives an organizer who came by a link an administrator's login of their own. Root's password stays as it is, so that whoever runs the
// server can still make links.
import { html } from "./lit-html.js";
import { NAME_RULE, userFault } from "./account.js";
import { tell } from "./admin.js";
import { askOnce } from "./changes.js";
import { once, submit } from "./gesture.js";
import { ask } from "./link.js";
import { change, submitted } from "./state.js";

let isSending = false;

/** @param {string} call @param {object} question @param {typeof ask} send @returns {Promise<any>} the answer, if it is OK */
async function done(call, question, send = askOnce) {
  const answer = await send(call, question);
  if (answer.name !== "OK")
    throw new Error(
      answer.name === "USER_EXISTS" ? "That name is taken." : answer.message.replace(`${answer.name}: `, ""),
    );
  return answer;
}

/** @param {SubmitEvent} event */
async function create(event) {
  const { user, password, passwordAgain } = submitted(event);
  const fault = userFault(user) || (password === passwordAgain ? "" : "These are two different passwords.");
  tell(fault);
  if (fault !== "") return;
  isSending = true;
  try {
    // An earlier attempt may have added the user, and then failed on a common password or a lost reply.
    const { administratorsWithoutPassword } = await ask("setup", {});
    if (!administratorsWithoutPassword.includes(user))
      await done("put-user", { user, role: "administrator", isNew: true });
    const { code } = await done("reset-code", { user });
    await done("password", { user, code, password, remember: true }, ask);
    location.reload();
  } catch (failure) {
    tell(failure);
  } finally {
    isSending = false;
    change({});
  }
}

/** @param {string} label @param {string} name */
const passwordField = (label, name) =>
  html`<label class="field">${label}<input name=${name} type="password" autocomplete="new-password" minlength="8" maxlength="1024" required></label>`;

export const ownLoginForm = () =>
  html`<p class="note">A link works only once, and its login ends after 30 days. With your own name and password, you can log in again.</p>
    <form name="own-login" @submit=${once(create, isSending)}>
      <div class="form-grid">
        <div class="wide">
          <label class="field">Your login name
            <input name="user" autocomplete="username" autocapitalize="none" spellcheck="false" maxlength="64" required>
          </label>
          <p class="note">${NAME_RULE}</p>
        </div>
        ${passwordField("Password, 8 characters or more", "password")} ${passwordField("The same password again", "passwordAgain")}
      </div>
      <p class="buttons">${submit("Create my login", "main", isSending)}</p>
    </form>`;
