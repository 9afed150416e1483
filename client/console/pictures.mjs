// Takes the pictures of the page that the docs show: npm run pictures, with a cluster of ./rialto cluster up running.
import { chromium } from "playwright-core";

const [address = "http://127.0.0.1:7400/", folder = "../../docs/images"] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox"] });

/**
 * @param {string} name of the picture
 * @param {string} part of the page
 * @param {(page: import("playwright-core").Page) => Promise<void>} act what is to be seen
 */
async function picture(name, part, act) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 640 }, deviceScaleFactor: 1 });
  await page.goto(address + part);
  await act(page);
  const clip = { x: 0, y: 0, width: 1280, height: 1050 };
  await page.screenshot({ path: `${folder}/${name}.png`, fullPage: true, clip });
  await page.close();
}

await picture("console-break", "#break", async (page) => {
  await page.click("button:text-is('Send commands')");
  await page.waitForFunction(() => Number.parseInt(document.querySelector("#answered")?.textContent ?? "0", 10) >= 1);
  await page.click("text=Kill the leader");
  await page.click("button[aria-label^=Start]");
  await page.waitForSelector(".claims .holds", { timeout: 120_000 });
  await page.getByLabel("Dismiss").click();
});
await picture("console-trade", "#trade/alice", async (page) => {
  /** @param {string} side @param {string} symbol @param {string} shares @param {string} [limit] */
  const review = async (side, symbol, shares, limit) => {
    await page.check(`[name=side][value=${side}]`);
    await page.check(`[name=type][value=${limit ? "limit" : "market"}]`);
    await page.fill(".ticket [name=symbol]", symbol);
    await page.fill("[name=quantity]", shares);
    if (limit) await page.fill("[name=limit]", limit);
    await page.click(".ticket form button.main");
    await page.waitForSelector(".review");
  };
  await page.fill("form[name=add] input", "100,000");
  await page.click("form[name=add] button");
  for (const [symbol, shares, limit] of [["MSFT", "400"], ["KO", "250"], ["NVDA", "900"], ["AAPL", "600"], ["AMZN", "100", "0.50"]]) {
    await review("BUY", symbol, shares, limit);
    await page.click(".review button.main");
  }
  // A quote lasts a minute, so the chart gets a point no sooner.
  await page.waitForTimeout(5 * 62_000);
  await review("BUY", "MSFT", "15");
  await page.waitForSelector(".review button.main[aria-disabled=false]");
});
await picture("console-cluster", "", async (page) => {
  await page.waitForSelector("tbody tr");
});
await browser.close();
