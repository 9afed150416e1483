// Takes the pictures of the page that the docs show: npm run pictures, with a new cluster of ./rialto cluster up --prices market running.
import { chromium } from "playwright-core";

const [address = "http://127.0.0.1:7400/", folder = "../../docs/images"] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--font-render-hinting=none"] });

/**
 * @param {string} name of the picture
 * @param {string} part of the page
 * @param {(page: import("playwright-core").Page) => Promise<void>} act what is to be seen
 * @param {number} height of the window
 */
async function picture(name, part, act, height = 640) {
  const page = await browser.newPage({ viewport: { width: 1280, height }, deviceScaleFactor: 1 });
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
    await page.click(`.ticket [data-symbol=${symbol}]`);
    await page.fill("[name=quantity]", shares);
    if (limit) await page.fill("[name=limit]", limit);
    await page.click(".ticket form button.main");
    await page.waitForSelector(".review");
  };
  await page.fill("form[name=add] input", "100,000");
  await page.click("form[name=add] button");
  for (const [symbol, shares, limit] of [["MSFT", "30"], ["KO", "40"], ["DIS", "25"], ["AAPL", "35"], ["AMZN", "20", "15"]]) {
    await review("BUY", symbol, shares, limit);
    await page.click(".review button.main");
  }
  await page.waitForSelector(".news p", { state: "detached" });
  await review("BUY", "MSFT", "15");
  await page.waitForSelector(".review button.main[aria-disabled=false]");
});
const company = async (/** @type {import("playwright-core").Page} */ page) => {
  await page.click("nav [href='#market']");
  await page.click("[href='#market/DIS']");
  await page.click("button:text-is('Month')");
  await page.waitForSelector(".company .range:has-text('in 30 days')");
  await page.waitForSelector(".peers li:first-child .change:has-text('%')");
  await page.waitForSelector(".position dl");
  await page.mouse.move(0, 0);
};
await picture("console-market", "#trade/alice", company, 720);
await picture("console-cluster", "", async (page) => {
  await page.waitForSelector("tbody tr");
});
await browser.close();
