// A field that finds a company by name or ticker: ARIA's editable combobox with a list.
import { html, nothing } from "./lit-html.js";
import { live } from "./directives/live.js";
import { repeat } from "./directives/repeat.js";
import { remembered, searchCompanies } from "./companies.js";
import { symbolFault } from "./estimate.js";
import { change } from "./state.js";
import { stockOf, typedSymbol } from "./stocks.js";

/**
 * @typedef {{ symbol: string, name: string }} Option without a name, it is the text as typed
 * @typedef {{ text: string, options: Option[], hasFailed: boolean }} Matches
 */

const DEBOUNCE_MILLIS = 120;

/** A search that takes longer holds up no order, but its matches still appear. A failed one is not repeated sooner. */
const PATIENCE_MILLIS = 5_000;

/** As in SearchCompaniesRequest. */
const TEXT_MAX = 64;

const LIKE_A_TICKER = /^[A-Z]{1,4}$/u;

/** @param {Option} option @param {string} text */
const isTicker = (option, text) => option.name !== "" && stockOf(option.symbol) === stockOf(typedSymbol(text));

/**
 * What Enter chooses before any arrow key. AMC is one letter from a brand of General Motors, and may well be meant as typed.
 *
 * @param {Matches} matches
 */
function obvious({ text, options: [first] }) {
  if (!first?.name) return undefined;
  const typed = typedSymbol(text);
  const words = [first.symbol, ...first.name.toUpperCase().split(/[\s-]+/u)];
  return !LIKE_A_TICKER.test(typed) || words.some((word) => word.startsWith(typed)) ? first : undefined;
}

/** @param {string} text @returns {Promise<Matches>} */
async function find(text) {
  const symbol = typedSymbol(text);
  const namesExchange = symbolFault(symbol) === "" && stockOf(symbol) !== symbol.replace(/[.:/-]+/gu, ".");
  return matchesOf(
    text,
    await searchCompanies(namesExchange ? stockOf(symbol) : text.trim().replace(/^\$/u, "")).catch(() => null),
  );
}

/** @param {string} text @param {Option[] | null} found null without an answer @returns {Matches} */
function matchesOf(text, found) {
  const symbol = typedSymbol(text);
  const options = (found ?? []).filter((company) => symbolFault(company.symbol) === "");
  if (symbolFault(symbol) === "" && !options.some((option) => isTicker(option, text)))
    options.push({ symbol, name: "" });
  return { text, options, hasFailed: found === null };
}

export class CompanySearch {
  #id;
  #onChoice;
  /** As it was typed: writing it back in capitals would disturb the caret and input methods. */
  #text = "";
  /** The latest search. @type {{ text: string, matches: Promise<Matches> } | null} */
  #asked = null;
  /** They stay while the next ones are read. @type {Matches | null} */
  #shown = null;
  /** What Enter chooses. @type {Option | undefined} */
  #active;
  #isOpen = false;
  /** Whether the text was submitted, and the user must still choose. */
  #needsChoice = false;
  #timer = 0;

  /**
   * @param {string} id of the input
   * @param {(symbol: string, isPicked: boolean) => void} onChoice isPicked is false if Enter took the text as it stands
   */
  constructor(id, onChoice) {
    this.#id = id;
    this.#onChoice = onChoice;
  }

  /** Whether the user is still choosing. */
  get isOpen() {
    return this.#isOpen;
  }

  get symbol() {
    return typedSymbol(this.#text);
  }

  /** Whether the text may still turn out to be a company's name. */
  get mayBeName() {
    const hasFailed = this.#shown?.text === this.#text && this.#shown.hasFailed;
    return this.symbol !== "" && !remembered(this.symbol)?.name && !hasFailed;
  }

  /** Replaces the text, unless it means this symbol. @param {string} symbol */
  hold(symbol) {
    if (symbol !== this.symbol) this.#reset(symbol);
  }

  /**
   * Waits for the search, and asks the user to choose unless the text is a known ticker or cannot be checked.
   *
   * @returns {Promise<boolean>} whether the text may be used as a symbol
   */
  async accepts() {
    const text = this.#text;
    if (this.symbol === "" || remembered(this.symbol)?.sector) return true;
    const matches = await this.#search();
    const { options, hasFailed } = matches;
    if (text !== this.#text) return false;
    if (hasFailed || (options.length > 0 && isTicker(options[0], text))) return true;
    document.getElementById(this.#id)?.focus();
    this.#isOpen = this.#needsChoice = true;
    this.#active = options.length === 1 && !options[0].name ? options[0] : obvious(matches);
    change({});
    return false;
  }

  /** @param {string} text */
  #reset(text) {
    clearTimeout(this.#timer);
    this.#text = text;
    this.#asked = this.#shown = null;
    this.#active = undefined;
    this.#isOpen = this.#needsChoice = false;
  }

  #search() {
    clearTimeout(this.#timer);
    if (this.#asked?.text === this.#text) return this.#asked.matches;
    const text = this.#text;
    const found = find(text);
    /** @type {Promise<Matches>} */
    const late = new Promise((done) => setTimeout(done, PATIENCE_MILLIS, matchesOf(text, null)));
    const asked = { text, matches: Promise.race([found, late]) };
    this.#asked = asked;
    void late.then((matches) => this.#asked === asked && asked.matches !== found && this.#show(matches));
    void found.then((matches) => {
      if (this.#asked !== asked) return;
      asked.matches = found;
      this.#show(matches);
      if (matches.hasFailed) setTimeout(() => this.#asked === asked && (this.#asked = null), PATIENCE_MILLIS);
    });
    return asked.matches;
  }

  /** @param {Matches} matches */
  #show(matches) {
    const active = this.#active;
    // What the arrow keys have reached stays chosen, even if the longer text no longer finds it.
    const kept = active?.name && !matches.options.some(({ symbol }) => symbol === active.symbol) ? [active] : [];
    const options = [...kept, ...matches.options];
    this.#shown = { ...matches, options };
    this.#active = active ? options.find(({ symbol }) => symbol === active.symbol) : obvious(matches);
    change({});
  }

  /** @param {Event} event */
  #typed = (event) => {
    const { value } = /** @type {HTMLInputElement} */ (event.target);
    if (value === this.#text) return;
    clearTimeout(this.#timer);
    if (typedSymbol(value) === "") {
      this.#reset(value);
    } else {
      this.#text = value;
      this.#asked = null;
      this.#active = undefined;
      this.#isOpen = true;
      this.#needsChoice = false;
      // Also while an input method composes, as a phone's keyboard does with every word.
      this.#timer = setTimeout(() => void this.#search(), DEBOUNCE_MILLIS);
    }
    change({});
  };

  #close = () => {
    this.#isOpen = false;
    change({});
  };

  #open = () => {
    if (this.symbol === "") return;
    this.#isOpen = true;
    void this.#search();
    change({});
  };

  /** @param {KeyboardEvent} event */
  #pressed = (event) => {
    if (event.isComposing) return;
    if (event.key === "Enter") {
      if (!event.repeat) void this.#enter();
    } else if (event.key === "Escape" && this.#isOpen) {
      this.#close();
    } else if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      if (this.#isOpen) this.#move(event.key === "ArrowDown" ? 1 : -1);
      else this.#open();
    } else {
      return;
    }
    event.preventDefault();
  };

  /** @param {number} step */
  #move(step) {
    const options = this.#shown?.options ?? [];
    const from = this.#active ? options.indexOf(this.#active) : Math.min(0, -step);
    this.#active = options.at((from + step) % options.length);
    change({});
    requestAnimationFrame(() =>
      document.querySelector(`#${this.#id}-list [aria-selected=true]`)?.scrollIntoView({ block: "nearest" }),
    );
  }

  async #enter() {
    const [text, wasOpen] = [this.#text, this.#isOpen];
    const active = wasOpen ? this.#active : undefined;
    if (active && !isTicker(active, text)) this.#choose(active.symbol, true);
    else if (active || (this.symbol !== "" && (await this.accepts()))) this.#choose(this.symbol, false);
    // Enter came before the matches, and chooses as it would have after them.
    else if (wasOpen && text === this.#text && this.#active?.name) this.#choose(this.#active.symbol, true);
  }

  /** @param {string} symbol @param {boolean} isPicked */
  #choose(symbol, isPicked) {
    if (isPicked || remembered(symbol)?.name) this.#reset(symbol);
    this.#close();
    this.#onChoice(symbol, isPicked);
  }

  /** @param {Option} option */
  #tapped({ symbol }) {
    // An input method hands in its text when the field loses the focus, which must not come after the choice.
    document.getElementById(this.#id)?.blur();
    this.#choose(symbol, true);
  }

  #status() {
    const shown = this.#shown;
    if (shown === null) return "Searching…";
    if (shown.hasFailed) return "The search does not answer. A ticker still works.";
    if (shown.options.every(({ name }) => name === ""))
      return `No company found. ${symbolFault(typedSymbol(shown.text))}`;
    return this.#needsChoice ? "Choose from this list first." : "";
  }

  /** @param {Option} option @param {number} place */
  #option(option, place) {
    const { symbol, name } = option;
    return html`<li id="${this.#id}-${place}" role="option" aria-selected=${option === this.#active} data-symbol=${symbol}
      class=${name ? "" : "as-typed"} @click=${() => this.#tapped(option)}>
      ${name ? html`<b class="ticker">${symbol}</b> <span class="name">${name}</span>` : html`<span>Use <b>${symbol}</b> as typed</span>`}
    </li>`;
  }

  /**
   * Without the nodes' search it is a plain field.
   *
   * @param {string} label
   * @param {string} placeholder
   */
  field(label, placeholder) {
    const id = this.#id;
    const options = this.isOpen ? (this.#shown?.options ?? []) : [];
    const place = this.#active ? options.indexOf(this.#active) : -1;
    return html`<div class="company-search">
      <input id=${id} name="symbol" .value=${live(this.#text)} aria-label=${label} placeholder=${placeholder} maxlength=${TEXT_MAX} required
        autocomplete="off" autocorrect="off" autocapitalize="none" spellcheck="false"
        enterkeyhint="search" role="combobox" aria-autocomplete="list"
        aria-controls="${id}-list" aria-expanded=${options.length > 0}
        aria-activedescendant=${place < 0 ? nothing : `${id}-${place}`}
        @input=${this.#typed} @keydown=${this.#pressed} @click=${this.#open} @blur=${this.#close}>
      <div class="matches" @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>
        <p role="status">${this.isOpen ? this.#status() : ""}</p>
        <ul id="${id}-list" role="listbox" aria-label="Companies" ?hidden=${options.length === 0}>
          ${repeat(
            options,
            ({ symbol }) => symbol,
            (option, i) => this.#option(option, i),
          )}
        </ul>
      </div>
    </div>`;
  }
}
