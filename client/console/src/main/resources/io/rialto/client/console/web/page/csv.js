// Files for spreadsheets.

const DOWNLOAD_MILLIS = 30_000;

/** What a spreadsheet could read as a formula, a number, a truth value or a date, even in quotes. */
const NOT_TEXT =
  /^(?:\P{L}.*|true|false|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:r?uary|ch|il|e|y|ust|t|t?ember|ober)?[-./, 0-9]+)$/isu;

/** As Csv.text in the command line, which a test compares it with. @param {string} text */
export const textCell = (text) =>
  `"${NOT_TEXT.test(text) ? "'" : ""}${text.replace(/;(?=\P{L})/gu, ";'").replaceAll('"', '""')}"`;

/** @param {string} name @param {string | Blob} text */
export function download(name, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/csv" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_MILLIS);
}
