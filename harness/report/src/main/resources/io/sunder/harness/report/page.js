
// The frame of the run report: its data, its tabs, and the selection that the timeline and all tabs share.
// All times are milliseconds since the run's start. Data from a history is only ever inserted as text, never as HTML.
//
// To add a tab:
//   1. Add <section id="NAME" data-tab="Title"> to #tabs in run.html. The first one with data-default is open at the start.
//   2. Add its script, and its style sheet if any, to RunReport.SCRIPTS and HtmlTemplates.renderTimeline, and its data to RunReport.data.
//   3. In the script, call report.tab('NAME', panel => { ...; return changed => { ... }; }).
//
// <a href="#NAME" data-at="1200" data-partition="orders-0"> opens a tab, or the tab that contains NAME; both attributes are optional and change the selection.
// The address keeps the tab and the selection, as in #messages?message=412&search=diverging. So the state of every control is a field of
// the selection; see report.bind. Following a link or opening a tab adds an entry to the browser's history, and other changes replace it.
// The CSS variable --tab-height is the height that remains below the timeline, and --left is the width of its lane names.

const byId = id => document.getElementById(id);
const seconds = (ms, digits = 3) => (ms / 1000).toFixed(digits) + ' s';
const cssValue = name => getComputedStyle(document.body).getPropertyValue('--' + name).trim();
const brokerColour = broker => broker < 0 ? 'faint' : 'b' + broker % 6;

function element(parent, tag, text = '', className = '') {
  return parent.appendChild(Object.assign(document.createElement(tag), {textContent: text, className}));
}

const report = new class {
  /** The JSON that RunReport provides. It is loaded before any view starts. */
  data;

  /** The state of the page, as strings, numbers and booleans. */
  selection = {
    // The timeline: the selected time and partition, the range that it shows, and whether its lanes are visible.
    time: 0, partition: '', from: 0, to: 1, lanes: true,
    // Charts: whether only the offsets near a loss are drawn.
    near: false,
    // Messages: the index of the highlighted finding, the sequence number of the selected message or -1, the search, and the filters.
    finding: 0, message: -1, search: '', detail: 'all', only: true, fold: true,
    // Record: the offset or value, which of both it is, and its partition.
    record: '', by: 'offset', of: '',
    // Logs: the text that each line must contain.
    filter: '',
  };

  /** Whether the selection is being read from the address. A view must then show it as it is, and not adjust it. */
  restoring = false;

  /** The selection of an address without parameters. */
  #initial;
  /** The id of the open tab, or of the part of it that a link has named. */
  #place;
  #navigating = false;
  #controls = new Map();
  #writtenAt = 0;
  #writeTimer;
  #views = [];

  /**
   * Registers the view of a tab, or of another element. start(element) is called once, when the element is first visible, and
   * returns update(changed). That is called at once, and then whenever the view is visible and out of date. "changed" is a Set of
   * the names of changed selection fields, and has 'layout' after a change of width or colour scheme. The first Set has all names.
   */
  tab(id, start) {
    this.#views.push({id, start, changed: new Set([...Object.keys(this.selection), 'layout'])});
  }

  /** Keeps a checkbox, a list or a text field equal to a field of the selection. */
  bind(id, name) {
    const control = byId(id);
    const property = control.type === 'checkbox' ? 'checked' : 'value';
    control.oninput = control.onchange = () => this.select({[name]: control[property]});
    this.#controls.set(name, () => control[property] = this.selection[name]).get(name)();
  }

  /** Changes fields of the selection, and updates the visible views. The timeline scrolls to a time outside its range. */
  select(fields) {
    const next = {...this.selection, ...'time' in fields && {message: -1}, ...fields};
    const span = Math.min(Math.max(next.to - next.from, 2), this.data.to - this.data.from);
    if ('time' in fields && !('from' in fields) && (next.time < next.from || next.time > next.to)) next.from = next.time - span / 2;
    if (next.from !== this.selection.from || next.to !== this.selection.to) {
      next.from = Math.max(this.data.from, Math.min(next.from, this.data.to - span));
      next.to = next.from + span;
    }
    const changed = Object.keys(next).filter(name => next[name] !== this.selection[name]);
    Object.assign(this.selection, next);
    changed.forEach(name => this.#controls.get(name)?.());
    this.#update(changed);
    if (changed.length && !this.#navigating) this.#writeAddress();
  }

  /** Multiplies the length of the timeline's range, and keeps a time in its place. */
  scale(centre, wanted) {
    const {from, to} = this.selection;
    const factor = Math.max(wanted, 2 / (to - from));
    this.select({from: centre - (centre - from) * factor, to: centre + (to - centre) * factor});
  }

  /** Opens a tab, or a part of one, with changes to the selection. The browser's Back button undoes both. */
  go(place, fields = {}) {
    if (this.#writeTimer) this.#writeAddress(true);
    const before = this.#address();
    this.#show(place, fields);
    this.#scroll();
    history[this.#address() === before ? 'replaceState' : 'pushState'](null, '', this.#address());
  }

  start(data, selection) {
    this.data = data;
    this.#initial = {...Object.assign(this.selection, {from: data.from, to: data.to}, selection)};
    document.querySelectorAll('[data-tab]').forEach(panel => this.#addTab(panel));
    this.#addSkipButton();
    addEventListener('click', event => this.#follow(event));
    addEventListener('popstate', () => this.#readAddress() && this.#scroll());
    matchMedia('(prefers-color-scheme: dark)').onchange = () => this.#update(['layout']);
    const linked = this.#readAddress();
    let width = document.body.clientWidth;
    new ResizeObserver(() => requestAnimationFrame(() => {
      if (width !== (width = document.body.clientWidth)) this.#update(['layout']);
      this.#measure();
    })).observe(document.body);
    this.#measure();
    if (linked) this.#scroll();
  }

  #panel(place = this.#place) {
    return byId(place)?.closest('[data-tab]');
  }

  #show(place, fields) {
    this.#place = place;
    for (const tab of byId('tab-list').children) {
      const selected = tab.hash === '#' + this.#panel().id;
      Object.assign(tab, {ariaSelected: selected, tabIndex: selected ? 0 : -1});
      byId(tab.hash.slice(1)).hidden = !selected;
    }
    this.#navigating = true;
    try {
      this.select(fields);
    } finally {
      this.#navigating = this.restoring = false;
    }
  }

  /** Scrolls the summary out of the way. */
  #scroll() {
    const [panel, target] = [this.#panel(), byId(this.#place)];
    byId('tab-list').scrollLeft = byId('tab-' + panel.id).offsetLeft - 60;
    byId('tabs').scrollIntoView();
    if (target === panel) return;
    target.scrollIntoView();
    target.focus({preventScroll: true});
  }

  /** Shows what the address names, or else the page as it first opens. Returns whether the address names a place. */
  #readAddress() {
    this.#writeTimer = clearTimeout(this.#writeTimer);
    const [place, query] = location.hash.slice(1).split(/\?(.*)/);
    const linked = Boolean(this.#panel(place));
    const fields = {...this.#initial};
    for (const [name, text] of new URLSearchParams(query)) {
      if (typeof fields[name] === 'string') fields[name] = text;
      else if (typeof fields[name] === 'boolean') fields[name] = text === 'true';
      else if (typeof fields[name] === 'number' && Number.isFinite(Number(text))) fields[name] = Number(text);
    }
    if (!this.data.partitions.some(({key}) => key === fields.partition)) fields.partition = this.#initial.partition;
    this.restoring = true;
    this.#show(linked ? place : (document.querySelector('[data-default]') ?? document.querySelector('[data-tab]')).id, fields);
    return linked;
  }

  #address() {
    const query = new URLSearchParams(Object.entries(this.selection)
      .filter(([name, value]) => value !== this.#initial[name])
      .map(([name, value]) => [name, typeof value === 'number' ? Number(value.toFixed(1)) : value]));
    return `#${this.#place}?${query}`.replace(/\?$/, '');
  }

  /** Replaces the address. Browsers limit how often that may happen, and a held key would exceed the limit. */
  #writeAddress(atOnce = false) {
    this.#writeTimer = clearTimeout(this.#writeTimer);
    if (!atOnce && Date.now() - this.#writtenAt < 100) {
      this.#writeTimer = setTimeout(() => this.#writeAddress(), 100);
      return;
    }
    this.#writtenAt = Date.now();
    history.replaceState(null, '', this.#address());
  }

  /** Publishes the height of the parts that stay at the top of the window. */
  #measure() {
    const height = id => getComputedStyle(byId(id)).position === 'sticky' ? byId(id).offsetHeight : 0;
    document.body.style.setProperty('--above-lanes', height('ruler') + 'px');
    document.body.style.setProperty('--above-tabs', height('ruler') + height('timeline') + 'px');
    document.body.style.setProperty('--fixed', height('ruler') + height('timeline') + height('tab-list') + 'px');
  }

  #addTab(panel) {
    const list = byId('tab-list');
    const tab = Object.assign(element(list, 'a', panel.dataset.tab), {id: 'tab-' + panel.id, href: '#' + panel.id, role: 'tab'});
    if (panel.dataset.count) element(tab, 'span', panel.dataset.count, 'count');
    tab.setAttribute('aria-controls', panel.id);
    Object.assign(panel, {hidden: true, tabIndex: -1, role: 'tabpanel', ariaLabel: panel.dataset.tab});
    tab.onkeydown = ({key, repeat, altKey, metaKey}) => {
      // Alt with an arrow key is the browser's Back or Forward, and a held key would fill its history.
      if (repeat || altKey || metaKey) return;
      const next = {ArrowLeft: tab.previousSibling ?? list.lastChild, ArrowRight: tab.nextSibling ?? list.firstChild}[key];
      next?.focus();
      next?.click();
    };
  }

  /** Adds the keyboard's first stop, which leads past the summary and the timeline. */
  #addSkipButton() {
    const header = document.querySelector('header');
    const button = Object.assign(element(header, 'button', 'Skip to the open tab'), {id: 'skip'});
    header.prepend(button);
    button.onclick = () => {
      this.#scroll();
      (this.#panel().querySelector('[role=listbox]') ?? this.#panel()).focus({preventScroll: true});
    };
  }

  #follow(event) {
    const link = event.target.closest?.('a[href^="#"]');
    if (!link || !this.#panel(link.hash.slice(1))) return;
    event.preventDefault();
    const {at, partition} = link.dataset;
    const drawn = this.data.partitions.some(each => each.key === partition);
    this.go(link.hash.slice(1), {...at && {time: Number(at)}, ...drawn && {partition}});
  }

  #update(names) {
    this.#views.forEach(view => names.forEach(name => view.changed.add(name)));
    for (const view of this.#views) {
      // A view that selects something while it is updated receives that change afterwards.
      for (let pass = 0; pass < 3 && view.changed.size && !view.busy && byId(view.id)?.hidden === false; pass++) {
        const changed = view.changed;
        Object.assign(view, {changed: new Set(), busy: true});
        try {
          view.update ??= view.start(byId(view.id));
          view.update(changed);
        } finally {
          view.busy = false;
        }
      }
    }
  }
}();
