// <kaas-orrery>: a lesson or a session in any page, in a frame of its own. It connects to nowhere.
const SITE = new URL("./site/index.html", import.meta.url);

class KaasOrrery extends HTMLElement {
  static observedAttributes = ["lesson", "link", "lang", "site"];

  connectedCallback() {
    const frame = document.createElement("iframe");
    frame.title = "kaas-orrery";
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    const style = document.createElement("style");
    style.textContent = ":host{display:block;height:640px}iframe{width:100%;height:100%;border:0}";
    root.replaceChildren(style, frame);
    this.#show();
  }

  attributeChangedCallback() {
    if (this.shadowRoot) this.#show();
  }

  #show() {
    const site = this.getAttribute("site") ?? SITE;
    if (!URL.canParse(site, document.baseURI) || !/^(https?|file):$/.test(new URL(site, document.baseURI).protocol)) {
      console.error(`<kaas-orrery>: site "${site}" is not the address of a page`);
      return;
    }
    const address = new URL(site, document.baseURI);
    address.searchParams.set("embed", "1");
    for (const name of ["lesson", "lang"]) {
      const value = this.getAttribute(name);
      if (value) address.searchParams.set(name, value);
    }
    // A link may be given whole or as its fragment.
    address.hash = this.getAttribute("link")?.split("#").at(-1) ?? "";
    this.shadowRoot.querySelector("iframe").src = address;
  }
}

if (!customElements.get("kaas-orrery")) customElements.define("kaas-orrery", KaasOrrery);
