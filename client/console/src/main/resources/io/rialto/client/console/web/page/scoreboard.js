// The top of a contest's screens: a trader's rank, and the time left or the winner.
import { html } from "./lit-html.js";
import { closes, hasClosed, hasOpened, isContest, now, opens } from "./contest.js";
import { whole } from "./figures.js";
import { moment, period } from "./profit.js";
import { SHOWN_MAX, standingIn } from "./standings.js";
import { state } from "./state.js";

/** @typedef {import("./call-types.js").RankingPage} RankingPage */

const WINNERS_NAMED_MAX = 2;
const ORDINALS = new Intl.PluralRules("en", { type: "ordinal" });
const ENDINGS = new Map([
  ["one", "st"],
  ["two", "nd"],
  ["few", "rd"],
]);

/** @param {string} id @param {string} name @param {string} figure */
const score = (id, name, figure, note = "") =>
  html`<div id=${id}><dt>${name}</dt> <dd>${figure} <small>${note}</small></dd></div>`;

/** @param {string} user @param {RankingPage} page */
function place(user, page) {
  const total = Number(page.total);
  const rank = hasOpened() ? Number(standingIn(user, page)?.rank ?? 0) : 0;
  const kind = page.closing ? "Final rank" : hasClosed() ? "Provisional rank" : "Rank";
  const name = user === state.who?.user ? `Your ${kind.toLowerCase()}` : kind;
  if (rank > 0)
    return score("place", name, `${whole(rank)}${ENDINGS.get(ORDINALS.select(rank)) ?? "th"}`, `of ${whole(total)}`);
  if (!hasOpened() || state.who?.role !== "trader") return score("place", "Traders", whole(total));
  return score("place", name, "–", total > SHOWN_MAX ? `not in the first ${whole(SHOWN_MAX)}` : "not ranked");
}

/** @param {RankingPage} page */
function winners({ accounts }) {
  const names = accounts.filter(({ rank }) => rank === "1").map(({ portfolio }) => portfolio.user);
  if (names.length === 0) return "";
  return score(
    "winner",
    names.length === 1 ? "Winner" : "Winners",
    names.slice(0, WINNERS_NAMED_MAX).join(", "),
    names.length > WINNERS_NAMED_MAX ? "and others" : "",
  );
}

function time() {
  if (!hasOpened()) return score("time-left", "Trading opens in", period(opens() - now()));
  return closes() > 0
    ? score("time-left", "Time left", period(closes() - now()))
    : score("time-left", "Trading is", "open");
}

/** @param {RankingPage | null} page */
function dates(page) {
  const corrected = Number(page?.closing?.correctedMillis ?? 0);
  if (hasClosed()) {
    return html`The contest closed on ${moment(closes())}.
    ${corrected > 0 ? html`<strong id="corrected">The ranking was corrected on ${moment(corrected)}.</strong>` : ""}`;
  }
  return `${hasOpened() ? "" : `Opens ${moment(opens())}.`} ${closes() > 0 ? `Closes ${moment(closes())}.` : ""}`;
}

/** @param {string} user @param {RankingPage | null} page null while it is unknown, or if the rules hide it */
export function scoreboard(user, page) {
  if (!isContest()) return "";
  const scores = hasClosed() ? [page?.closing ? winners(page) : score("time-left", "Trading is", "over")] : [time()];
  if (page) scores.splice(hasOpened() && !page.closing ? 0 : 1, 0, place(user, page));
  const isRunning = opens() > 0 && closes() > 0 && hasOpened() && !hasClosed();
  return html`<section class="scoreboard" aria-label="Contest">
    <dl>${scores}</dl>
    <p id="hours">
      ${isRunning ? html`<progress max=${closes() - opens()} value=${now() - opens()} aria-label="Time passed"></progress>` : ""} ${dates(page)}
    </p>
  </section>`;
}
