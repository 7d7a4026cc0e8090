
// The Messages tab: a sequence diagram of the protocol trace. The selected row and the timeline's selected time follow each other.

report.tab('messages', () => {
  const diagram = byId('diagram') && new Diagram(byId('diagram'));
  return changed => diagram?.update(changed);
});

class Diagram {
  /** The number of rows that are drawn before and after the place that is looked at. */
  static REACH = 150;

  constructor(root) {
    const {diagram, faults, to} = report.data;
    Object.assign(this, {root, body: byId('diagram-rows'), findings: diagram.findings, finding: diagram.findings[0], rows: [], index: 0});
    this.model = new DiagramRows(diagram, faults, to);
    this.drawing = new DiagramDrawing(this.model, [], 0);
    this.pane = new DiagramPane(byId('diagram-selected'));
    // Keeps the selected message when the search is cleared, to show it among its neighbours.
    byId('diagram-search').oninput = ({target: {value}}) => report.select({search: value, ...value && {message: -1}});
    byId('diagram-search').onkeydown = ({key, shiftKey}) => { if (key === 'Enter') this.choose(this.index + (shiftKey ? -1 : 1)); };
    byId('diagram-close').onclick = () => byId('diagram-pane').classList.remove('open');
    this.findings.forEach(({kind, partition, at}) => element(byId('diagram-finding'), 'option', `${kind}, ${partition}, ${seconds(at, 1)}`));
    byId('diagram-findings').hidden = !this.finding;
    byId('diagram-finding').onchange = ({target}) => this.open(this.findings[target.selectedIndex]);
    byId('diagram-previous').onclick = () => this.followHighlights(-1);
    byId('diagram-next').onclick = () => this.followHighlights(1);
    report.bind('diagram-detail', 'detail');
    report.bind('diagram-filter', 'only');
    report.bind('diagram-fold', 'fold');
    // The height changes with the timeline's. Until the user scrolls, the selected row keeps its place.
    new ResizeObserver(() => this.share !== undefined && this.scroll(this.share)).observe(root);
    ['wheel', 'pointerdown', 'keydown'].forEach(type => root.addEventListener(type, () => this.share = undefined, {passive: true, capture: true}));
    root.onscroll = () => this.extend();
    root.onkeydown = event => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && this.press(event.key)) event.preventDefault();
    };
  }

  /** Follows the selection. A time at which a finding occurs opens that finding, unless the address has chosen another view. */
  update(changed) {
    const {time, partition, message, search} = report.selection;
    if (changed.has('finding')) this.highlight(this.findings[report.selection.finding] ?? this.finding);
    const searched = search !== this.search;
    if (byId('diagram-search').value !== search) byId('diagram-search').value = search;
    const moved = time !== this.time;
    const candidates = report.restoring ? [this.highlighted(partition)] : [this.finding, ...this.findings];
    const finding = moved && !search && candidates.find(each => each?.at === time);
    const wanted = (message !== this.message || searched) && this.model.bySequence.get(message);
    Object.assign(this, {message, search});
    if (wanted) this.goToRow(wanted);
    else if (finding) this.open(finding);
    else if (moved || (searched && !search)) this.goTo(time);
    else if (searched) this.refilter(-1);
    else if (this.filters() !== this.filtered || changed.has('layout')) this.refilter();
  }

  /** Returns a text that changes with each filter. */
  filters() {
    const {partition, only, fold} = report.selection;
    return JSON.stringify([partition, only, fold, byId('diagram-detail').value, this.findings.indexOf(this.finding)]);
  }

  /** Changes the amount of detail so that something becomes visible, unless the address has chosen it. show() publishes it. */
  preferDetail(detail) {
    if (!report.restoring) byId('diagram-detail').value = detail;
  }

  highlight(finding) {
    if (finding !== this.finding) this.preferDetail('proof');
    this.finding = finding;
    byId('diagram-finding').selectedIndex = this.findings.indexOf(finding);
    byId('diagram-previous').hidden = byId('diagram-next').hidden = !finding?.messages.length;
  }

  /** Returns the finding to highlight, which is none while another partition is selected. */
  highlighted(partition = this.partition) {
    const {finding} = this;
    return finding?.partition === partition || !this.isDrawn(finding?.partition) ? finding : undefined;
  }

  isDrawn(partition) {
    return report.data.partitions.some(({key}) => key === partition);
  }

  /** Selects the rows. A search covers all messages, so the other filters are hidden during one. */
  filter(pinned = -1) {
    const matches = report.selection.search.trim() && searchRows(report.selection.search, this.drawing);
    this.partition = byId('diagram-partition').textContent = report.selection.partition;
    const detail = byId('diagram-detail');
    detail.options[0].hidden = detail.options[0].disabled = !(this.highlighted()?.step >= 0);
    if (!detail.value || detail.selectedOptions[0].disabled) detail.value = 'key';
    byId('diagram-filter').parentNode.hidden = !this.partition;
    byId('diagram-fold').parentNode.hidden = detail.value !== 'all';
    this.rows = this.model.select({
      partition: this.partition, filter: report.selection.only && Boolean(this.partition),
      detail: detail.value, fold: report.selection.fold, finding: this.highlighted(), pinned, matches,
    });
    this.filtered = this.filters();
    byId('diagram-filters').hidden = Boolean(matches);
    byId('diagram-matches').value = matches ? counted(this.rows.filter(matches).length, 'match', 'matches') : '';
  }

  /** Returns the index of the last row that is not past a place, or 0. */
  last(isNotPast) {
    return Math.max(0, this.rows.findLastIndex(isNotPast));
  }

  refilter(order = this.rows[this.index]?.order) {
    this.filter();
    this.show(this.last(row => row.order <= order));
  }

  /** Selects the faulty step, or else the highlighted message that is nearest in time. */
  open(finding) {
    this.highlight(finding);
    Object.assign(this, {time: finding.at, search: ''});
    this.partition = this.isDrawn(finding.partition) ? finding.partition : report.selection.partition;
    report.select({time: finding.at, partition: this.partition, finding: this.findings.indexOf(finding), search: ''});
    this.filter();
    const distance = row => row.sequence === finding.step ? -1 : Math.abs(row.at - finding.at);
    const [target] = this.rows.filter(row => finding.messages.includes(row.sequence)).sort((a, b) => distance(a) - distance(b));
    // The proof precedes the faulty step, so most of the room is left for the rows before it.
    this.show(target ? this.rows.indexOf(target) : this.last(row => row.at <= finding.at), finding.step < 0 ? 0.5 : 0.9);
  }

  /** Selects the last row at or before a time, and reveals it if it is hidden. */
  goTo(time) {
    this.time = time;
    this.filter();
    const row = this.rows[this.last(each => each.at <= time)];
    if (row?.type === 'hidden' && row.count) {
      this.preferDetail('all');
      this.filter();
    }
    this.show(this.last(row => row.at <= time));
  }

  /** Selects a message, and shows all messages if the present amount of detail leaves it out. */
  goToRow(row) {
    this.time = row.at;
    this.filter();
    if (!this.rows.includes(row)) this.preferDetail('all');
    this.filter(row.sequence);
    this.show(this.rows.indexOf(row));
    byId('diagram-pane').classList.add('open');
    report.select({time: row.at, message: row.sequence});
  }

  /** Draws the rows around one, selects it, and scrolls it to a share of the height. */
  show(index, share = 0.5) {
    this.index = index;
    this.draw(index);
    this.scroll(share);
    report.select({detail: byId('diagram-detail').value});
  }

  scroll(share) {
    const node = this.node(this.index);
    this.share = share;
    if (node) this.root.scrollTop = node.offsetTop - (this.room() - node.offsetHeight) * share;
  }

  room() {
    return this.root.clientHeight - byId('diagram-lanes').offsetHeight;
  }

  draw(centre) {
    this.first = Math.max(0, centre - Diagram.REACH);
    const rows = this.rows.slice(this.first, centre + Diagram.REACH);
    this.drawing = new DiagramDrawing(this.model, rows, this.root.clientWidth, this.highlighted());
    [byId('diagram-lanes'), this.body].forEach(part => part.replaceChildren());
    this.drawing.drawLanes(byId('diagram-lanes'), this.body);
    this.nodes = rows.map((row, i) => Object.assign(this.drawing.drawRow(this.body, row), {
      id: 'diagram-row-' + (this.first + i),
      onclick: () => {
        byId('diagram-pane').classList.toggle('open', row.type !== 'hidden');
        this.choose(this.first + i);
        this.reveal();
      },
    }));
    byId('diagram-empty').hidden = rows.length > 0;
    this.mark();
  }

  node(index) {
    return this.nodes[index - this.first];
  }

  /** Draws further rows when the user scrolls near the end of those that are drawn. */
  extend() {
    const {scrollTop, scrollHeight, clientHeight} = this.root;
    const earlier = scrollTop < 300 && this.first > 0;
    const later = scrollHeight - scrollTop - clientHeight < 300 && this.first + this.nodes.length < this.rows.length;
    if (!earlier && !later) return;
    const top = this.first + Math.max(0, this.nodes.findIndex(node => node.offsetTop >= scrollTop));
    const offset = this.node(top).offsetTop - scrollTop;
    this.draw(top);
    this.root.scrollTop = this.node(top).offsetTop - offset;
  }

  /** Marks the selected row and its request or response, and describes it. */
  mark() {
    const selected = this.rows[this.index];
    this.nodes.forEach((node, i) => {
      const row = this.rows[this.first + i];
      node.ariaSelected = row === selected;
      node.classList.toggle('paired', selected?.type === 'arrow' && [selected.asked, selected.answer].includes(row));
    });
    this.root.ariaActiveDescendantElement = this.node(this.index) ?? null;
    this.pane.show(selected, this.drawing);
  }

  /** Selects a row at the user's request, and moves the timeline to it. */
  choose(wanted) {
    if (!this.rows.length) return;
    this.index = Math.max(0, Math.min(wanted, this.rows.length - 1));
    const node = this.node(this.index);
    if (node) this.root.scrollTop = Math.min(node.offsetTop, Math.max(this.root.scrollTop, node.offsetTop + node.offsetHeight - this.room()));
    node ? this.mark() : this.show(this.index);
    const {at, sequence = -1} = this.rows[this.index];
    Object.assign(this, {time: at, message: sequence});
    report.select({time: at, message: sequence});
  }

  /** Shows all messages if the selected row stands for hidden ones. */
  reveal() {
    const row = this.rows[this.index];
    if (row?.type !== 'hidden') return;
    report.select({detail: 'all'});
  }

  followHighlights(direction) {
    if (this.finding && (!this.highlighted() || this.search)) return this.open(this.finding);
    const places = this.rows.flatMap((row, i) => this.finding?.messages.includes(row.sequence) ? [i] : []);
    if (direction < 0) places.reverse();
    if (!places.length) return;
    this.show(places.find(place => (place - this.index) * direction > 0) ?? places[0]);
    this.choose(this.index);
  }

  press(key) {
    const action = {
      ArrowUp: () => this.choose(this.index - 1),
      ArrowDown: () => this.choose(this.index + 1),
      PageUp: () => this.choose(this.index - 12),
      PageDown: () => this.choose(this.index + 12),
      Home: () => this.choose(0),
      End: () => this.choose(this.rows.length),
      Enter: () => this.rows[this.index]?.type === 'hidden' ? this.reveal() : byId('diagram-pane').classList.toggle('open'),
      '/': () => byId('diagram-search').focus(),
      n: () => this.followHighlights(1),
      p: () => this.followHighlights(-1),
    }[key.length === 1 ? key.toLowerCase() : key];
    action?.();
    return Boolean(action);
  }
}
