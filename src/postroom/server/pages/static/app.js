// Every page works without this file. It adds live updates, copying, keys, and menus that close.
const one = (what, where = document) => where.querySelector(what);
const all = (what, where = document) => [...where.querySelectorAll(what)];

// Puts a Copy button behind each [data-copy].
const addCopyButtons = where => all('[data-copy]', where).forEach(source => {
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'quiet copy', textContent: 'Copy' });
  button.setAttribute('aria-label', 'Copy ' + source.textContent);
  source.after(button);
});
addCopyButtons(document);
document.addEventListener('click', async event => {
  const button = event.target.closest('.copy');
  if (!button) return;
  getSelection().selectAllChildren(button.previousSibling);
  // Plain HTTP has no clipboard API under some names, but there the selected text can be copied.
  if (navigator.clipboard) await navigator.clipboard.writeText(button.previousSibling.textContent);
  else document.execCommand('copy');
  button.textContent = 'Copied';
  button.dataset.keep = ''; // or a live update would take the confirmation away
  setTimeout(() => { button.textContent = 'Copy'; delete button.dataset.keep; }, 1500);
});

// A form is in use while it has the focus, and for good once it is typed into or sent. Its nonce is then changed, since
// a browser restores only changed fields on Back: the text returns with its nonce, and cannot be sent a second time.
const marked = new WeakSet();
const isMarked = form => marked.has(form) || form.elements.nonce?.value !== form.elements.nonce?.defaultValue;
const mark = ({ target }) => {
  const form = target.closest('form');
  if (!form || isMarked(form)) return;
  marked.add(form);
  if (form.elements.nonce) form.elements.nonce.value += '-used';
};
document.addEventListener('input', mark);
document.addEventListener('submit', mark);
const findInUse = () => [
  ...all('form').filter(form => isMarked(form) || form.matches(':focus-within')),
  ...all('.menu[open]'),
];

// Makes an element like a fresh one. Idiomorph matches elements by their ids, so focus, selection and scrolling stay.
// What is in use is neither changed nor removed, and so keeps naming what the user saw. A [data-keep] is never changed.
const update = (old, fresh) => {
  const inUse = findInUse();
  Idiomorph.morph(old, fresh, {
    callbacks: {
      beforeNodeMorphed: node => !inUse.includes(node) && !node.hasAttribute?.('data-keep'),
      beforeNodeRemoved: node => !inUse.some(used => node.contains(used)),
      beforeAttributeUpdated: name => name !== 'open' && name !== 'style',
    },
  });
};

// Live updates: after each change, the page is fetched again. A hidden page needs none.
const live = one('#live');
let source, paused = false, last = Promise.resolve();
const say = text => { live.textContent = text; };
// Shows the reason in place of a page that may no longer be seen. Only what the user has typed stays.
const leave = fresh => {
  paused = true;
  source?.close();
  one('main', fresh).append(...all('form textarea').filter(box => box.value !== box.defaultValue));
  document.title = fresh.title;
  document.body.replaceWith(fresh.body);
};
const refresh = async () => {
  // A page names a [data-url] if its own address would show something else later.
  const answer = await fetch(one('main').dataset.url ?? location.href, { signal: AbortSignal.timeout(60_000) });
  // A page that is only a form outlasts what it edits, since sending it gives the reason and keeps every field.
  const isGone = [401, 403].includes(answer.status) || (answer.status === 404 && one('main').hasAttribute('data-live'));
  if (!(answer.ok || isGone) || paused) return;
  const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html');
  addCopyButtons(fresh);
  if (isGone) return leave(fresh);
  // A reader who has scrolled to the end of a [data-follow] stays at its end.
  const followed = one('[data-follow]'), end = () => followed?.getBoundingClientRect().bottom;
  const isAtEnd = scrollY > 0 && end() > 0 && end() <= innerHeight;
  // A form stays in its place on the screen while somebody writes in it, whatever grows above it.
  const box = one('form:focus-within'), boxTop = box?.getBoundingClientRect().top;
  all('[data-live]').forEach(part => update(part, one('#' + part.id, fresh)));
  if (box && boxTop < innerHeight) scrollBy(0, box.getBoundingClientRect().top - boxTop);
  else if (isAtEnd && end() > innerHeight) scrollBy(0, end() - innerHeight + 48);
};
const queueRefresh = () => { last = last.then(refresh).catch(() => {}); return last; };
// Logs and costs grow without a change event, so a page with a [data-poll] also refreshes on a timer.
const poll = async () => {
  if (one('[data-poll]') && !paused && !document.hidden) await queueRefresh();
  setTimeout(poll, 1500);
};
const connect = () => {
  source?.close();
  if (paused || document.hidden) return;
  source = new EventSource('/changes');
  source.onopen = () => say('Live');
  source.onmessage = queueRefresh;
  source.onerror = () => {
    say('Not connected');
    if (source.readyState !== EventSource.CLOSED) return;
    queueRefresh(); // the server has refused the stream, perhaps because the session has ended
    setTimeout(connect, 3000);
  };
};
if (live) {
  live.hidden = false;
  live.onclick = () => {
    paused = !paused;
    live.setAttribute('aria-pressed', String(!paused));
    say(paused ? 'Paused' : 'Live');
    connect();
  };
  document.addEventListener('visibilitychange', connect);
  connect();
  poll();
}

// A log that still grows opens at its end, unless the address or the browser's history names another place.
if (one('[data-poll]') && !location.hash && performance.getEntriesByType('navigation')[0]?.type === 'navigate') {
  const end = one('[data-follow]')?.getBoundingClientRect().bottom;
  if (end > innerHeight) scrollBy(0, end - innerHeight + 48);
}

// A graph that is wider than the page starts at its middle, where its first steps are.
all('.graph').forEach(graph => { graph.scrollLeft = (graph.scrollWidth - graph.clientWidth) / 2; });

// Menus close on Escape and on a click elsewhere.
const close = except => all('.menu[open]').forEach(menu => { if (menu !== except) menu.open = false; });
document.addEventListener('click', event => close(event.target.closest('.menu')));

// Keys: / searches, j and k go through the titles, g and a letter opens a page.
const pageLink = key => all('.top nav a').find(link => link.textContent[0].toLowerCase() === key);
all('.keys').forEach(keys => { keys.hidden = false; });
let before = '';
document.addEventListener('keydown', event => {
  if (event.key === 'Escape') return close();
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('input, select, textarea')) return;
  const titles = all('.title'), at = titles.indexOf(document.activeElement);
  if (before === 'g' && pageLink(event.key)) pageLink(event.key).click();
  else if (event.key === 'j') titles[Math.min(at + 1, titles.length - 1)]?.focus();
  else if (event.key === 'k') titles[Math.max(at - 1, 0)]?.focus();
  else if (event.key === '/') { event.preventDefault(); (one('[type=search]') ?? pageLink('t'))?.focus(); }
  before = event.key;
});

// The server writes all times in the zone that this cookie names. The first page gets them with its first live update.
document.cookie = `postroom-zone=${Intl.DateTimeFormat().resolvedOptions().timeZone}; path=/; max-age=31536000; samesite=lax`;
