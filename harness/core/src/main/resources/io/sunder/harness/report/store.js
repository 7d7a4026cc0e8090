
// The overview of a store: filters the runs that StoreHtml lists, and draws their trends. The filters and the open view are kept
// in the address, so that they survive a reload. Data from a store is only ever inserted as text, never as HTML.

const MAX_RUNS_IN_TREND = 30;
const MAX_LATEST_RUNS = 60;
const byId = id => document.getElementById(id);
const colourOf = verdict => `--colour: var(--${verdict === 'valid' ? 'good' : verdict === 'invalid' ? 'bad' : 'network'})`;
const filters = byId('filters').elements;
const views = [...document.querySelectorAll('[data-view]')];
let openView = views[0].id;

/** The runs, the newest first. */
const runs = [...document.querySelectorAll('#runs tbody tr')].map(row => ({
  ...row.dataset, row, duration: Number(row.dataset.duration), words: `${row.dataset.words} ${row.textContent}`.toLowerCase(),
  text: name => row.querySelector('.' + name).textContent,
}));

/** The rows of the grid by date. Each cell is [ok, failed, unknown]. */
const scenarios = [...document.querySelectorAll('.nights tbody tr')].map(row => ({
  row, scenario: row.cells[0].textContent, cells: [...row.cells].slice(1).map(cell => cell.dataset.counts.split(' ').map(Number)),
}));

function element(parent, tag, text = '', className = '') {
  return parent.appendChild(Object.assign(document.createElement(tag), {textContent: text, className}));
}

function update() {
  const words = filters.search.value.toLowerCase().split(/\s+/);
  const selects = (item, name) => !filters[name].value || item[name] === filters[name].value;
  const shown = runs.filter(run => ['verdict', 'scenario', 'version'].every(name => selects(run, name)) && words.every(word => run.words.includes(word)));
  byId('runs').querySelector('tbody').replaceChildren(
    ...(filters.order.value ? [...shown].sort((a, b) => b.duration - a.duration) : shown).map(run => run.row));
  byId('no-match').hidden = shown.length > 0 || !runs.length;
  // The grid also counts runs that were not saved, and knows only their scenario.
  const names = new Set(shown.map(run => run.scenario));
  scenarios.forEach(item => item.row.hidden = !names.has(item.scenario) && !(!filters.verdict.value && !filters.version.value
    && selects(item, 'scenario') && words.every(word => item.scenario.toLowerCase().includes(word))));
  drawTotals(shown);
  drawStrip(byId('latest').lastChild, shown.slice(0, MAX_LATEST_RUNS));
  drawDays(scenarios.filter(item => !item.row.hidden));
  drawTrends(shown);
  offerComparison();
  views.forEach((view, i) => byId('views').children[i].ariaCurrent = !(view.hidden = view.id !== openView));
  const state = [...new FormData(byId('filters')), ['view', openView === views[0].id ? '' : openView]].filter(([, value]) => value);
  history.replaceState(null, '', '#' + new URLSearchParams(state));
}

function drawTotals(shown) {
  byId('totals').replaceChildren();
  const total = (count, label) => {
    const box = element(byId('totals'), 'div');
    element(box, 'b', count);
    box.append(label);
    return box;
  };
  total(shown.length, shown.length < runs.length ? `of ${runs.length} runs` : 'saved runs');
  for (const verdict of ['valid', 'invalid', 'unknown']) {
    const count = shown.filter(run => run.verdict === verdict).length;
    total(count, verdict).style = count ? colourOf(verdict) : '';
  }
}

/** Draws a stacked bar for each date of the grid. */
function drawDays(rows) {
  const days = [...document.querySelectorAll('.nights thead th')].slice(1).map((heading, column) => {
    const counts = [0, 1, 2].map(part => rows.reduce((sum, row) => sum + row.cells[column][part], 0));
    return {date: heading.textContent, counts, all: counts[0] + counts[1] + counts[2]};
  }).reverse();
  const highest = Math.max(1, ...days.map(day => day.all));
  const labelEvery = Math.ceil(days.length / 6);
  byId('days').style = `--days: ${days.length}`;
  byId('days').previousElementSibling.textContent = `All results of ${rows.length} scenario${rows.length === 1 ? '' : 's'} by date`;
  byId('days').replaceChildren();
  days.forEach(({date, counts: [ok, failed, unknown]}, i) => {
    const day = element(byId('days'), 'div');
    day.title = day.ariaLabel = `${date}: ${ok} ok, ${failed} failed, ${unknown} unknown`;
    day.role = 'img';
    for (const [count, verdict] of [[ok, 'valid'], [unknown, 'unknown'], [failed, 'invalid']]) {
      if (count) element(day, 'i').style = `${colourOf(verdict)}; height: ${100 * count / highest}%`;
    }
    if ((days.length - 1 - i) % labelEvery === 0) element(day, 'span', date.slice(5));
  });
}

/** Draws a bar for each run, the oldest first. */
function drawStrip(strip, group) {
  const longest = Math.max(...group.map(run => run.duration));
  strip.replaceChildren();
  for (const run of [...group].reverse()) {
    const height = run.duration > 0 ? Math.max(15, 100 * run.duration / longest) : 50;
    const title = [run.scenario, run.text('started'), run.verdict, run.text('duration')].filter(Boolean).join(', ');
    Object.assign(element(strip, 'a'), {href: run.row.querySelector('a').href, title, tabIndex: -1, style: `${colourOf(run.tone)}; height: ${height}%`});
  }
}

/** Describes the latest runs with the same verdict, and the verdict before them. */
function streak(group) {
  const length = group.findIndex(run => run.verdict !== group[0].verdict);
  if (length < 0) return group.length === 1 ? '' : `in all ${group.length} runs`;
  return `${length === 1 ? 'in the last run' : `in the last ${length} runs`}, ${group[length].verdict} before`;
}

/** Draws a row for each scenario and version, first those that are invalid now and were valid before. */
function drawTrends(shown) {
  const groups = new Map();
  for (const run of shown.filter(each => each.verdict !== 'running')) {
    const key = run.scenario + '\n' + run.text('version');
    (groups.get(key) ?? groups.set(key, []).get(key)).push(run);
  }
  const rank = group => group[0].verdict === 'valid' ? 3 : group[0].verdict !== 'invalid' ? 2 : group.some(run => run.verdict === 'valid') ? 0 : 1;
  const body = byId('trends').querySelector('tbody');
  body.replaceChildren();
  for (const group of [...groups.values()].sort((a, b) => rank(a) - rank(b) || a[0].scenario.localeCompare(b[0].scenario))) {
    const row = element(body, 'tr');
    element(row, 'td', group[0].scenario, 'scenario');
    row.append(group[0].row.querySelector('.version').cloneNode(true));
    drawStrip(element(element(row, 'td'), 'span', '', 'strip'), group.slice(0, MAX_RUNS_IN_TREND));
    const timed = group.filter(run => run.duration >= 0).sort((a, b) => a.duration - b.duration);
    element(row, 'td', '', 'latest').append(group[0].row.querySelector('.badge').cloneNode(true), ' ' + streak(group));
    element(row, 'td', `${group.filter(run => run.verdict === 'invalid').length} of ${group.length}`, 'n count');
    element(row, 'td', timed[Math.floor((timed.length - 1) / 2)]?.text('duration'), 'n duration');
  }
}

function offerComparison() {
  const selected = byId('runs').querySelectorAll(':checked').length;
  byId('compare').hidden = !selected;
  byId('compare').firstChild.disabled = selected !== 2;
}

/** Shows the frame with the runs in progress only while there are any. It reloads itself. */
function fitLiveRuns() {
  const page = byId('live').contentDocument;
  byId('live').hidden = !page?.querySelector('pre');
  if (!byId('live').hidden) byId('live').style.height = page.documentElement.offsetHeight + 'px';
}

function restore() {
  const state = new URLSearchParams(location.hash.slice(1));
  for (const field of filters) {
    field.value = state.get(field.name) ?? '';
    if (field.selectedIndex < 0) field.value = '';
  }
  openView = (views.find(view => view.id === state.get('view')) ?? views[0]).id;
  update();
}

for (const name of ['verdict', 'scenario', 'version']) {
  const values = new Set([...runs, ...scenarios].map(item => item[name]).filter(Boolean));
  [...values].sort().forEach(value => element(filters[name], 'option', value).value = value);
}
for (const view of views) {
  Object.assign(element(byId('views'), 'a', view.dataset.view), {id: 'view-' + view.id, href: '#view=' + view.id}).onclick = event => {
    event.preventDefault();
    openView = view.id;
    update();
  };
}
['overview', 'filters', 'views'].forEach(id => byId(id).hidden = false);
Object.assign(byId('filters'), {oninput: update, onsubmit: event => event.preventDefault()});
byId('runs').onchange = offerComparison;
byId('live').onload = fitLiveRuns;
addEventListener('hashchange', restore);
fitLiveRuns();
restore();
document.body.dataset.ready = Math.round(performance.now());
