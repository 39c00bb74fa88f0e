// Shows pushes, and opens what they are about. It caches nothing, so the page is always the server's.

/** @type {any} The page is checked against the DOM's types, which cannot be combined with a worker's. */
const worker = self;
const page = worker.registration.scope;

/** Apple ends a subscription whose pushes show nothing, so each shows something. @param {any} event */
function showPush(event) {
  const { text = "There is news for you.", link = "#/inbox", tag = "news" } = event.data?.json() ?? {};
  const options = { body: text, data: link, tag, renotify: true, icon: "icon-192.png" };
  event.waitUntil(worker.registration.showNotification("Parley", options));
}

/** Show a fragment in an open page, or else in a new one. @param {string} link */
async function openLink(link) {
  /** @type {any[]} */
  const windows = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const open = windows.find(({ url }) => url.split("#")[0] === page);
  if (!open) return worker.clients.openWindow(page + link);
  open.postMessage(link);
  return open.focus();
}

worker.addEventListener("install", () => worker.skipWaiting());
worker.addEventListener("push", showPush);
worker.addEventListener("notificationclick", (/** @type {any} */ event) => {
  event.notification.close();
  event.waitUntil(openLink(event.notification.data));
});
