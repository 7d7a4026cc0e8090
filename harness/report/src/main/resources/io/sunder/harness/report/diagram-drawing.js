
// Draws the lanes and rows of the sequence diagram. A row is an HTML element, so that its text wraps and can be searched.

const counted = (count, one, many = one + 's') => count.toLocaleString('en') + ' ' + (count === 1 ? one : many);
const duration = ms => ms >= 1000 ? seconds(ms, 1) : (ms >= 10 ? Math.round(ms) : ms) + ' ms';

class DiagramDrawing {
  static MIN_LANE_WIDTH = 76;

  /** Gives a lane to every node, and to the clients of the rows. Clients share one lane if they do not fit. */
  constructor(model, rows, width, finding) {
    Object.assign(this, {model, finding});
    const byName = (a, b) => a.role.localeCompare(b.role) || a.name.localeCompare(b.name, 'en', {numeric: true});
    const nodes = report.data.diagram.lanes.filter(lane => lane.role !== 'client').sort(byName);
    const clients = [...new Set(rows.flatMap(row => [row.from, row.to]).filter(lane => lane?.role === 'client'))].sort(byName);
    this.shared = clients.length > Math.max(1, width / DiagramDrawing.MIN_LANE_WIDTH - 1 - nodes.length);
    this.lanes = [...this.shared ? [{role: 'clients', name: ''}] : clients, ...nodes];
    // Most labels lie between nodes, so these get wider lanes if there is room.
    const spare = Math.max(0, width / DiagramDrawing.MIN_LANE_WIDTH - 1 - this.lanes.length);
    const weights = this.lanes.map(lane => nodes.includes(lane) ? 1 + Math.min(1, spare / nodes.length / 1.5) : 1);
    this.widths = weights.map(weight => weight / weights.reduce((sum, each) => sum + each));
  }

  /** Returns the position of a lane, from 0 at the left to 1 at the right. */
  x(lane) {
    const index = Math.max(0, this.lanes.indexOf(lane));
    return this.widths.slice(0, index).reduce((sum, width) => sum + width, this.widths[index] / 2);
  }

  name(lane) {
    return lane.role === 'client' ? lane.name.replace(/^sunder-/, '') || 'client' : `${lane.role} ${lane.name}`.trim();
  }

  colour(lane) {
    return `var(--${lane.role === 'broker' && /^\d+$/.test(lane.name) ? brokerColour(Number(lane.name)) : 'faint'})`;
  }

  drawLanes(head, body) {
    const lines = element(body, 'div', '', 'lifelines');
    for (const [i, lane] of this.lanes.entries()) {
      const name = element(element(head, 'div'), 'span', this.name(lane), lane.role);
      name.title = this.name(lane);
      name.parentNode.style.flexGrow = 100 * this.widths[i];
      name.style.setProperty('--colour', this.colour(lane));
      element(lines, 'i').style.setProperty('--x', this.x(lane));
    }
  }

  drawRow(parent, row) {
    const node = Object.assign(element(parent, 'div', '', 'row is-' + row.type), {role: 'option', ariaSelected: false});
    element(node, 'span', row.type === 'hidden' || row.type === 'omitted' ? '' : seconds(row.at) + ' ', 'time');
    const track = element(node, 'div', '', 'track');
    const leader = this.lanes.find(lane => lane.role === 'broker' && lane.name === String(row.leads));
    if (leader && row.type !== 'omitted') element(track, 'i', '', 'leads').style = `--x: ${this.x(leader)}; --colour: ${this.colour(leader)}`;
    const label = row.from ? this.drawArrow(node, track, row) : this.drawNote(track, row);
    const number = this.finding?.messages.indexOf(row.sequence) ?? -1;
    if (number >= 0) {
      node.classList.add('proof');
      label.prepend(element(label, 'b', number + 1, 'number'), ' ');
    }
    if (number >= 0 && row.sequence === this.finding.step) {
      node.classList.add('step');
      element(this.centre(track, row.from ? (this.x(row.from) + this.x(row.to)) / 2 : 0.5), 'div', ' ' + this.finding.text, 'explanation');
    }
    const texts = [...node.querySelectorAll('.time, .label, .explanation')].map(part => part.textContent.trim());
    node.ariaLabel = [row.from && `${this.name(row.from)} to ${this.name(row.to)}`, ...texts].filter(Boolean).join(', ');
    return node;
  }

  /** Returns a line whose content is centred at x, as far as it fits. */
  centre(track, x) {
    const line = element(track, 'div', '', 'line');
    line.style.setProperty('--x', x);
    return line;
  }

  drawNote(track, row) {
    const omitted = count => counted(count, 'entry', 'entries') + ' of the trace not in this report';
    const text = {
      change: () => [row.label.partition, row.label.text].filter(Boolean).join(': '),
      hidden: () => [row.count && counted(row.count, 'other message'), row.omitted && omitted(row.omitted)].filter(Boolean).join('; '),
      omitted: () => omitted(row.count),
    }[row.type]?.() ?? row.text;
    const controller = row.type === 'change' && this.lanes.find(lane => lane.role === 'controller');
    if (row.fault) track.style.setProperty('--colour', `var(--${row.fault.category})`);
    return element(this.centre(track, controller ? this.x(controller) : row.type === 'hidden' ? 0.001 : 0.5), 'span', text, 'label' + (row.healed ? ' healed' : ''));
  }

  drawArrow(node, track, row) {
    const [from, to] = [this.x(row.from), this.x(row.to)];
    const label = element(this.centre(track, (from + to) / 2), 'span', '', 'label');
    const client = this.shared && [row.from, row.to].find(lane => lane.role === 'client');
    if (client) element(label, 'span', this.name(client) + ' ', 'faint');
    element(label, 'b', this.title(row));
    this.texts(row).forEach(({text, tone}, i) => element(label, 'span', (i ? '; ' : ' ') + text, tone && 'tone-' + tone));
    if (row.since !== undefined) element(label, 'span', ` (${seconds(row.since, 1)} to ${seconds(row.until, 1)})`);
    const fate = this.fate(row);
    if (fate) element(label, 'span', ' ' + fate.text + (row.retries ? `, and ${row.retries} more until ${seconds(row.until, 1)}` : ''), 'fate');
    const arrow = element(track, 'div', '', 'arrow ' + (from < to ? 'right' : 'left') + (row.response ? ' response' : ''));
    // An arrow that does not arrive ends before its receiver.
    const stop = to + Math.sign(from - to) * Math.min(...this.widths) * 0.45;
    const ends = [from, fate?.end ? stop : to];
    arrow.style = `--from: ${Math.min(...ends)}; --to: ${Math.max(...ends)}`;
    if (fate?.end) arrow.dataset.end = fate.end;
    if (fate) node.classList.add(fate.end === '\u2715' ? 'lost' : 'held');
    return label;
  }

  title(row) {
    if (row.type === 'repeat' && row.api !== 'Fetch') return `${row.count} equal ${row.api}`;
    const metadata = [row, row.asked].some(each => each?.labels.some(label => label.partition === METADATA_LOG));
    if (row.type === 'repeat') return `${row.count} empty ${metadata ? 'metadata ' : ''}${row.count === 1 ? 'fetch' : 'fetches'}`;
    return metadata ? 'Metadata fetch' : row.api;
  }

  texts(row) {
    const named = label => !['', '*', METADATA_LOG, this.model.scope].includes(label.partition)
      ? {...label, text: `${label.partition} ${label.text}`.trim()} : label;
    // The offsets of the metadata log would be mistaken for those of the partition.
    const learned = row.type === 'repeat' ? [] : this.model.shown(row.learned);
    // A message that is drawn although it does not concern the selected partition is there for its other partitions.
    const labels = learned.length ? learned : this.model.concerns(row) || row.type === 'repeat' ? this.model.shown(row.labels) : row.labels;
    const texts = labels.map(named).filter(label => label.text);
    return texts.length || row.api !== 'Fetch' || !row.response ? texts : [{text: 'no change', tone: 'empty'}];
  }

  /** Returns the text of what a fault did to a message, and the symbol that ends its arrow if it does not arrive. */
  fate({fate, heldMs, releases}) {
    const [cross, pause] = ['\u2715', '\u2016'];
    if (releases >= 0) {
      return fate === 'delayed' ? {text: 'delivered after ' + duration(heldMs)} : {text: 'discarded after ' + duration(heldMs), end: cross};
    }
    return {
      delayed: heldMs < 250 ? {text: 'delayed by ' + duration(heldMs)} : {text: 'held for ' + duration(heldMs), end: pause},
      discarded: {text: `held for ${duration(heldMs)}, never delivered`, end: cross},
      held: {text: 'held until the trace ends', end: pause},
      dropped: {text: 'dropped', end: cross},
      intercepted: {text: 'answered by the link', end: cross},
      injected: {text: 'made up by the link'},
    }[fate];
  }
}
