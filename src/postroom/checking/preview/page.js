// What a tab does inside a page. `tab.py` evaluates this expression, and calls one of the functions that it returns.
(() => {
  const BUTTONS = "button, input[type=submit], input[type=button], input[type=image], input[type=reset]";
  const CHOICES = "input[type=checkbox], input[type=radio]";
  const FIELDS = `input:not(${BUTTONS}, ${CHOICES}, [type=file]), textarea, select, [contenteditable]`;
  const CONTROLS = `${BUTTONS}, ${CHOICES}, a, summary, [role=button], [role=tab], [role=menuitem], [role=option]`;
  const UNTYPED = ["date", "time", "datetime-local", "month", "week", "color", "range"];
  const MAX_LISTED = 40;
  const MAX_TEXT = 1000;

  const squeeze = (text) => (text ?? "").replace(/\s+/g, " ").trim();
  const normalize = (text) => squeeze(text).replace(/[ :*]+$/, "").toLowerCase();
  const shorten = (text, limit) => (text.length > limit ? `${text.slice(0, limit)}…` : text);

  function descendants(root) {
    return [...root.querySelectorAll("*")].flatMap((element) =>
      element.shadowRoot ? [element, ...descendants(element.shadowRoot)] : [element],
    );
  }

  function visible(selector) {
    try {
      document.querySelector(selector);
    } catch {
      return []; // it is a name
    }
    return descendants(document).filter(
      (element) => element.matches(selector) && element.checkVisibility({ checkVisibilityCSS: true }),
    );
  }

  function namesOf(element) {
    const labels = [...(element.labels ?? [])].map((label) => label.innerText.replace(element.innerText, ""));
    const caption = element.matches(FIELDS) ? "" : element.innerText;
    const value = element.matches(BUTTONS) ? element.value : "";
    const attributes = ["aria-label", "placeholder", "title", "name", "id"].map((name) => element.getAttribute(name));
    return [...labels, caption, value, ...attributes].map(squeeze).filter(Boolean);
  }

  // The form that is being filled comes first, since a link or a field in the page's header often has the same name.
  function named(selector, name) {
    const form = document.activeElement?.form;
    const rank = (element) => (form && element.form === form ? 0 : 1);
    return visible(selector)
      .filter((element) => namesOf(element).map(normalize).includes(normalize(name)))
      .sort((first, second) => rank(first) - rank(second));
  }

  // Returns the point at which a click hits the element, unless another one covers it.
  function pointOn(element) {
    element.scrollIntoView({ block: "center", inline: "nearest", behavior: "instant" });
    const [box] = element.getClientRects();
    if (!box) return null;
    const x = box.left + box.width / 2;
    const y = box.top + box.height / 2;
    return element.contains(element.getRootNode().elementFromPoint(x, y)) ? { x, y } : null;
  }

  function aim(target) {
    const controls = named(CONTROLS, target).flatMap((element) => [element, ...(element.labels ?? [])]);
    const others = controls.length ? [] : [...visible(target), ...named("*", target)];
    const innermost = others.filter((element) => !others.some((other) => other.parentNode === element));
    const elements = [...controls, ...innermost];
    for (const element of elements) {
      const point = !element.disabled && pointOn(element);
      if (point) return { point };
    }
    return { problem: elements.length ? "the element is covered or disabled" : "there is no such element" };
  }

  // Selects a field's content, so that typing replaces it. A field that takes no typing gets its value here.
  function fill(target, text) {
    const fields = [...named(FIELDS, target), ...visible(target).filter((element) => element.matches(FIELDS))];
    const editable = fields.filter((element) => !element.disabled && !element.readOnly);
    const field = editable.find(pointOn) ?? editable[0];
    if (!field) return { problem: fields.length ? "the field cannot be edited" : "there is no such field" };
    field.focus();
    if (field.options || UNTYPED.includes(field.type)) {
      const option = [...(field.options ?? [])].find((option) => normalize(option.label) === normalize(text));
      const value = option?.value ?? text;
      field.value = value;
      if (field.value !== value) return { problem: "the field does not take that value" };
      for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
      return {};
    }
    if (field.select) field.select();
    else getSelection().selectAllChildren(field);
    return { takesTyping: true };
  }

  function list(selector) {
    const names = [...new Set(visible(selector).map((element) => namesOf(element)[0]))].filter(Boolean);
    const shown = names.slice(0, MAX_LISTED).map((name) => `"${shorten(name, 50)}"`);
    if (names.length > MAX_LISTED) shown.push(`and ${names.length - MAX_LISTED} more`);
    return shown.join(", ") || "none";
  }

  function describe() {
    const outline = [
      `Fields: ${list(FIELDS)}`,
      `Buttons: ${list(`:is(${CONTROLS}):not(a)`)}`,
      `Links: ${list("a")}`,
      `Text: ${shorten(squeeze(document.body?.innerText), MAX_TEXT)}`,
    ];
    return { title: document.title, outline: outline.join("\n") };
  }

  // Tiny boxes hold text for screen readers, and a few pixels of overflow are margins.
  function hidesContent(element) {
    const box = element.contentDocument?.scrollingElement ?? element;
    if (box === document.scrollingElement || box.clientWidth < 40 || box.clientHeight < 10) return false;
    const style = getComputedStyle(element);
    const isWider = style.overflowX !== "visible" && box.scrollWidth > box.clientWidth + 16;
    const isHigher = style.overflowY !== "visible" && box.scrollHeight > box.clientHeight + 16;
    return isWider || isHigher;
  }

  async function holdStill() {
    for (const element of document.querySelectorAll("[loading=lazy]")) element.loading = "eager";
    for (const animation of document.getAnimations()) {
      try {
        animation.finish();
      } catch {
        animation.cancel();
      }
    }
    document.activeElement?.style?.setProperty("caret-color", "transparent");
    scrollTo({ left: 0, top: 0, behavior: "instant" });
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done, 100)));
  }

  return {
    aim,
    fill,
    describe,
    holdStill,
    hasOverflow: () => visible("body, body *").some(hidesContent),
    asksForPassword: () => visible("input[type=password]").length > 0,
    storage: () => [localStorage, sessionStorage].flatMap(Object.entries).map(String),
  };
})()
