// Files for spreadsheets.

const DOWNLOAD_MILLIS = 30_000;

/** Spreadsheets run a cell that begins like a formula, even in quotes. @param {string} text */
export const textCell = (text) => `"${text.replace(/^\s*[=+\-@]/u, "'$&").replaceAll('"', '""')}"`;

/** @param {string} name @param {string | Blob} text */
export function download(name, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/csv" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_MILLIS);
}
