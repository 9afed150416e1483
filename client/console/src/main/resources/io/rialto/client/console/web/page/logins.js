// A login ignores the case of a name, so a name that an administrator types does too.
import { query } from "./calls.js";
import { Refused, ask } from "./link.js";
import { isAdministrator, state } from "./state.js";

/** @param {string} typed @returns {Promise<string>} the login that differs only in case, unless an account has exactly that name */
export async function accountMeant(typed) {
  if (!state.who?.isClosed || !isAdministrator()) return typed;
  try {
    await query("GetPortfolio", { user: typed });
    return typed;
  } catch (failure) {
    if (!(failure instanceof Refused)) throw failure;
  }
  /** @type {{ users: { user: string }[] }} */
  const { users } = await ask("users", { search: typed });
  return users.find(({ user }) => user.toLowerCase() === typed.toLowerCase())?.user ?? typed;
}
