// What the page and its console cost: npm run measure, with a cluster of ./rialto cluster up that nobody else uses.
import { chromium } from "playwright-core";
import { readFileSync } from "node:fs";

const VIEWERS = 10;
const SECONDS = 30;
const LOADS = 7;

/** Each tab's name, its address, and what shows that it has loaded. */
const TABS = [
  ["Cluster", "", "tbody tr"],
  ["Trade", "#trade/alice", ".ticket form"],
];

/** The kernel counts a process's time in hundredths of a second. */
const TICKS = 100;

const [folder = "../../.rialto/cluster"] = process.argv.slice(2);
const { address, console: id } = JSON.parse(readFileSync(`${folder}/helper.json`, "utf8"));
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell", args: ["--no-sandbox"] });
const pause = (/** @type {number} */ millis) => new Promise((done) => setTimeout(done, millis));

/** @param {number[]} figures */
const median = (figures) => figures.sort((one, other) => one - other)[Math.floor(figures.length / 2)];

/** Processor time of the console so far, in seconds. */
function busy() {
  const fields = readFileSync(`/proc/${id}/stat`, "utf8").split(") ")[1].split(" ");
  return (Number(fields[11]) + Number(fields[12])) / TICKS;
}

for (const [tab, part, shown] of TABS) {
  const paints = [];
  let bytes = 0;
  for (let load = 0; load < LOADS; load++) {
    const page = await browser.newPage();
    await page.goto(address + part);
    await page.waitForSelector(shown);
    await page.waitForLoadState("networkidle");
    const seen = await page.evaluate(() => ({
      paint: performance.getEntriesByName("first-contentful-paint")[0].startTime,
      bytes: [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")].reduce(
        (sum, entry) => sum + /** @type {PerformanceResourceTiming} */ (entry).transferSize,
        0,
      ),
    }));
    paints.push(seen.paint);
    bytes = seen.bytes;
    await page.close();
  }
  console.log(`${tab}, first paint: ${Math.round(median(paints))} ms, median of ${LOADS}`);
  console.log(`${tab}, page: ${Math.round(bytes / 1000)} KB`);
}

const pages = [];
for (let viewer = 0; viewer < VIEWERS; viewer++) {
  const page = await browser.newPage();
  await page.goto(address);
  pages.push(page);
}
await pause(5_000);
const before = busy();
await pause(SECONDS * 1_000);
console.log(`console, ${VIEWERS} viewers: ${(((busy() - before) / SECONDS) * 100).toFixed(1)} % of a core`);
const memory = /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"));
console.log(`console: ${Math.round(Number(memory?.[1]) / 1000)} MB`);

const [page] = pages;
process.kill(id, "SIGKILL");
const died = performance.now();
for (const link of ["#link.lost", "#link:not(.lost)"]) {
  // Selectors are waited for in steps of half a second, functions frame by frame.
  await page.waitForFunction((selector) => document.querySelector(selector) !== null, link);
}
console.log(`page back ${Math.round(performance.now() - died)} ms after its console was killed`);
await browser.close();
