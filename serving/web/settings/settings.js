// The settings view: the mode for everybody, and the LLM connection and accounts for the operator.

import { del, get, post, put } from "../lib/api.js";
import { fill, h, navigate } from "../lib/dom.js";
import { JOBS } from "../lib/fallbacks.js";
import { capitalise } from "../lib/format.js";
import { actions, button, field, form, input, openFormDialog, select, submitButton, tag } from "../lib/widgets.js";
import { renderAccounts } from "./accounts.js";
import { refreshMode } from "./mode.js";
import { renderRereading } from "./rereading.js";

/**
 * Prices are list prices in US dollars per million tokens.
 * @type {Record<string, Partial<Api.LlmIn>>}
 */
const PRESETS = {
  OpenAI: { base_url: "https://api.openai.com/v1", name: "gpt-6-luna", price_read: 0.1, price_written: 0.5 },
  Gemini: {
    base_url: "https://generativelanguage.googleapis.com/v1beta/openai",
    name: "gemini-3.5-flash-lite",
    price_read: 0.3,
    price_written: 2.5,
  },
  Ollama: { base_url: "http://127.0.0.1:11434/v1", price_read: 0, price_written: 0 },
  "Any OpenAI-compatible URL": {},
};
/** @type {Record<string, TagStyle>} */
const STATUSES = { ok: ["passed", "good"], weak: ["weak", "fair"], failed: ["failed", "bad"] };

/** @param {ViewContext} context */
export async function settingsView({ me, signal }) {
  const [lead, controls, results, rereading] = [
    h("p.lead"),
    h(".stack"),
    h(".stack", { "aria-live": "polite" }),
    h("div"),
  ];
  const canEdit = me.owner || (me.operator && me.person);
  /** @type {AbortController} */
  let controller;
  const load = async () => {
    const [{ model, abilities }, llm] = await Promise.all([
      get("/server"),
      canEdit && get("/settings/llm"),
      refreshMode(),
    ]);
    fill(
      lead,
      model
        ? `The connected LLM is ${model}. Its provider receives the messages, imports and profiles that twins work with.`
        : "No LLM is connected. Twins use forms, calendars, search and plain English statements. With an LLM they understand free text.",
    );
    fill(
      controls,
      llm
        ? renderControls(llm, () => load().then(test), test)
        : h("p", "Only the operator of this server can change the LLM."),
    );
    fill(
      results,
      renderFindings(
        Object.entries(abilities).map(([name, passed]) =>
          passed ? { name, status: "ok" } : { name, status: "weak", detail: "This job stays offline." },
        ),
      ),
    );
    controller?.abort();
    controller = new AbortController();
    fill(rereading, me.uid && (await renderRereading(me, AbortSignal.any([signal, controller.signal]))));
  };
  const test = async () => {
    fill(results, h(".card", field("Testing the model", h("progress"), "This can take a few minutes.")));
    /** @type {Api.FindingOut[]} */
    const findings = await post("/settings/llm/checks").catch((error) => [
      { name: "test", status: "failed", detail: error.message },
    ]);
    fill(results, renderFindings(findings));
    await refreshMode();
  };
  await load();
  return [
    h("h1", "Settings"),
    lead,
    h(".columns", h(".stack", controls, results), rereading),
    canEdit && (await renderAccounts(me)),
  ];
}

/** @param {Api.LlmOut} llm @param {Action} onSaved @param {Action} test */
function renderControls(llm, onSaved, test) {
  const testButton = button("Test the model", test);
  if (llm.source === "environment")
    return [
      h("p", "This LLM is set in the server’s environment, so it can be changed only there."),
      actions(testButton),
    ];
  const editor = h(".card", renderForm(llm, onSaved));
  if (llm.source !== "stored")
    return [
      llm.source === "unreadable" && h("p.error", "The server’s encryption key has changed. Connect the LLM again."),
      editor,
    ];
  const disconnect = () =>
    openFormDialog(
      "Disconnect the LLM?",
      () => del("/settings/llm").then(() => navigate()),
      h("p", "Its key is deleted, and all twins return to offline mode. They keep what they have learned."),
      submitButton("Go offline"),
    );
  return [
    actions(testButton, button("Disconnect", disconnect)),
    h("details", h("summary", "Change the connection"), editor),
  ];
}

/** @param {Api.LlmOut} llm @param {Action} onSaved */
function renderForm(llm, onSaved) {
  /** @param {string} name */
  const price = (name) => input(name, { type: "number", min: 0, step: "any" });
  const updateKeyHint = () =>
    (fields.api_key.placeholder =
      llm.has_key && fields.base_url.value === llm.base_url ? "Leave empty to keep the stored key" : "");
  const clearPrices = () =>
    [fields.price_read, fields.price_written].forEach((each) => Number(each.value) && (each.value = ""));
  const fields = {
    base_url: input("base_url", { type: "url", required: true, oninput: updateKeyHint }),
    name: input("name", { required: true, autocapitalize: "none", oninput: clearPrices }),
    api_key: input("api_key", { type: "password", autocomplete: "new-password" }),
    price_read: price("price_read"),
    price_written: price("price_written"),
  };
  /** @param {Partial<Api.LlmIn>} values */
  const show = (values) => {
    const given = new Map(Object.entries(values));
    for (const [name, control] of Object.entries(fields)) control.value = String(given.get(name) ?? "");
    updateKeyHint();
  };
  /** @param {Fields} data */
  const save = async (data) => {
    /** @param {string} name */
    const readPrice = (name) => (data.get(name) ? Number(data.get(name)) : undefined);
    await put("/settings/llm", {
      body: {
        base_url: data.get("base_url"),
        name: data.get("name"),
        api_key: data.get("api_key") || undefined,
        price_read: readPrice("price_read"),
        price_written: readPrice("price_written"),
      },
    });
    await onSaved();
  };
  const [providers, initial] = [Object.keys(PRESETS), llm.base_url ? llm : PRESETS.OpenAI];
  const chosen = providers.find((name) => PRESETS[name].base_url === initial.base_url) ?? providers.at(-1);
  show(initial);
  return form(
    save,
    field(
      "Provider",
      select(
        "provider",
        providers.map((name) => [name, name]),
        { chosen, onchange: ({ target }) => show(PRESETS[target.value]) },
      ),
    ),
    field("Address", fields.base_url, "Everybody’s messages, new imports and profiles will be sent here."),
    field("Model name", fields.name, "It needs a context of at least 16,000 tokens, or 32,000 for large imports."),
    field("API key", fields.api_key, "Stored encrypted and never shown again. Ollama needs none."),
    h(
      ".grid",
      field("Input price", fields.price_read, "US$ per million tokens, for estimates. Optional."),
      field("Output price", fields.price_written, "Compare both with the current price list."),
    ),
    submitButton("Connect and test"),
  );
}

/** @param {Partial<Api.FindingOut>[]} findings */
const renderFindings = (findings) =>
  h(
    "ul.rows",
    { "aria-label": "Test results" },
    findings.map(({ name, status, detail }) => {
      const check = name.replace("model, ", "");
      return h(
        "li",
        h(".spread", h("b", capitalise(JOBS[check] ?? check)), tag(...STATUSES[status])),
        status !== "ok" && h("small", capitalise(detail)),
      );
    }),
  );
