// Times of day as people type them: 16:30, 4:30 PM, 17:00-05:00.

const TIME = /^(\d\d?)(?::([0-5]\d))?\s?(?:([AP])\.?M\.?)?\s?(Z|[+-](?:0\d|1[0-4]):[0-5]\d)?$/u;

/** @param {number} figure */
const twoDigits = (figure) => String(figure).padStart(2, "0");

/** Today's, in the browser's time zone. @param {number} hour */
function localOffset(hour) {
  const west = new Date(new Date().setHours(hour)).getTimezoneOffset();
  return west === 0
    ? "Z"
    : `${west > 0 ? "-" : "+"}${twoDigits(Math.floor(Math.abs(west) / 60))}:${twoDigits(Math.abs(west) % 60)}`;
}

/** Throws for bad input, and for 4:30, which may mean either half of the day. @param {string} typed @returns {string} as Rules.daily_closing */
export function parseTimeOfDay(typed) {
  if (/^(off)?$/iu.test(typed)) return "off";
  const [, hours = "", minutes, half, offset] = TIME.exec(typed.toUpperCase()) ?? [];
  const written = Number(hours);
  const isValid = half ? written >= 1 && written <= 12 : hours.length === 2 && minutes !== undefined && written < 24;
  if (!isValid) throw new Error("Enter a time such as 16:30, 4:30 PM or 17:00-05:00, or off.");
  const hour = half ? (written % 12) + (half === "P" ? 12 : 0) : written;
  return `${twoDigits(hour)}:${minutes ?? "00"}${offset ?? localOffset(hour)}`;
}
