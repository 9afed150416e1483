import assert from "node:assert/strict";
import { test } from "node:test";
import { parseTimeOfDay } from "#page/time-of-day.js";

process.env.TZ = "America/New_York";

const twoDigits = (figure) => String(figure).padStart(2, "0");

test("every minute of a day is read in three styles, with today's local offset", (context) => {
  context.mock.timers.enable({ apis: ["Date"], now: new Date("2030-04-11T16:00:00Z") });
  for (let hour = 0; hour < 24; hour++) {
    for (let minute = 0; minute < 60; minute++) {
      const [onDial, minutes, half] = [hour % 12 || 12, twoDigits(minute), hour < 12 ? "AM" : "PM"];
      const time = `${twoDigits(hour)}:${minutes}`;
      for (const typed of [time, `${onDial}:${minutes} ${half}`, `${twoDigits(onDial)}:${minutes}${half}`]) {
        assert.equal(parseTimeOfDay(typed), `${time}-04:00`, typed);
      }
    }
  }
});

test("what is no time of day is refused", () => {
  for (const typed of ["24:00", "13:00 PM", "16", "16:60", "16:30+15:00"]) {
    assert.throws(() => parseTimeOfDay(typed), /Enter a time such as/u, typed);
  }
});
