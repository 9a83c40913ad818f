/** Renders the controls in their groups: sliders, buttons, lists and faults. */
import { CONTROLS, type Control, FAULTS, textOf } from './controls.ts';
import { make } from './dom.ts';
import { isShown, type State } from './state.ts';

export interface PanelEvents {
  readonly onTurn: (id: string, value: string) => void;
  readonly onFault: (id: string, on: boolean) => void;
}

interface Part {
  readonly element: HTMLElement;
  /** Updates the element to match the state. */
  readonly show: (state: State) => void;
}

export class ControlPanel {
  readonly #parts: readonly Part[];
  readonly groups: readonly HTMLElement[];

  constructor(events: PanelEvents) {
    const names = [...new Set(CONTROLS.map(({ group }) => group))];
    const turned = names.map((name) => {
      const controls = CONTROLS.filter(({ group }) => group === name);
      const parts = controls.map((control) => controlPart(control, events));
      return { parts, element: groupOf(name, parts) };
    });
    const faults = FAULTS.map((fault) => faultPart(fault, events));
    const broken = groupOf('Inject a fault', faults);
    this.groups = [turned[0].element, broken, ...turned.slice(1).map(({ element }) => element)];
    this.#parts = [...turned.flatMap(({ parts }) => parts), ...faults];
  }

  show(state: State): void {
    for (const part of this.#parts) part.show(state);
    for (const group of this.groups) {
      group.hidden = [...group.querySelectorAll('.control')].every((one) =>
        one.closest('[hidden]'),
      );
    }
  }
}

/** A narrow screen starts with the groups closed, so that the answer is in view. */
function groupOf(name: string, parts: readonly Part[]): HTMLElement {
  const open = matchMedia('(min-width:861px)').matches;
  const controls = parts.map(({ element }) => element);
  return make('details', { open }, make('summary', {}, name), ...controls);
}

function controlPart(control: Control, events: PanelEvents): Part {
  const { part, label } = inputOf(control, events);
  const { flag, initial } = control;
  const facts = make('small', { id: `${control.id}-facts` });
  facts.append(make('code', {}, flag), ` default ${textOf(control, initial)}`);
  const element = make('div', { class: 'control' }, label, part.element, facts);
  return {
    element,
    show: (state) => {
      element.hidden = !isShown(control, state);
      element.classList.toggle('changed', state.values[control.id] !== initial);
      part.show(state);
    },
  };
}

function inputOf(control: Control, events: PanelEvents): { part: Part; label: HTMLElement } {
  const { id, label, shape } = control;
  if (shape === 'buttons') {
    const name = make('span', { id: `${id}-label`, class: 'name' }, label);
    return { part: buttons(control, events), label: name };
  }
  const name = make('label', { for: id, class: 'name' }, label);
  return { part: shape === 'list' ? list(control, events) : slider(control, events), label: name };
}

function slider(control: Control, { onTurn }: PanelEvents): Part {
  const { id, options } = control;
  const input = make('input', {
    type: 'range',
    id,
    min: '0',
    max: String(options.length - 1),
    'aria-describedby': `${id}-facts`,
  });
  const output = make('output', { for: id });
  input.addEventListener('input', () => onTurn(id, options[Number(input.value)].value));
  return {
    element: make('div', { class: 'slider' }, input, output),
    show: ({ values }) => {
      const at = options.findIndex(({ value }) => value === values[id]);
      input.value = String(at);
      input.style.setProperty('--share', `${(100 * at) / (options.length - 1)}%`);
      output.textContent = textOf(control, values[id]);
      input.setAttribute('aria-valuetext', output.textContent);
    },
  };
}

function list({ id, options }: Control, { onTurn }: PanelEvents): Part {
  const choices = options.map(({ value, text }) => make('option', { value }, text));
  const select = make('select', { id, 'aria-describedby': `${id}-facts` }, ...choices);
  select.addEventListener('change', () => onTurn(id, select.value));
  return {
    element: select,
    show: ({ values }) => {
      select.value = values[id];
    },
  };
}

/** Uses radio buttons, so that the arrow keys move between options. */
function buttons({ id, options }: Control, { onTurn }: PanelEvents): Part {
  const inputs = options.map(({ value }) =>
    make('input', { type: 'radio', name: id, id: `${id}-${value}`, value }),
  );
  for (const input of inputs) input.addEventListener('change', () => onTurn(id, input.value));
  const labels = inputs.map((input, i) => make('label', {}, input, options[i].text));
  const attributes = { class: 'buttons', role: 'radiogroup', 'aria-labelledby': `${id}-label` };
  return {
    element: make('div', attributes, ...labels),
    show: ({ values }) => {
      for (const input of inputs) input.checked = input.value === values[id];
    },
  };
}

function faultPart(fault: (typeof FAULTS)[number], { onFault }: PanelEvents): Part {
  const input = make('input', { type: 'checkbox', id: `fault-${fault.id}` });
  input.addEventListener('change', () => onFault(fault.id, input.checked));
  const element = make('label', { class: 'control fault-choice' }, input, fault.label);
  return {
    element,
    show: (state) => {
      input.checked = state.faults.includes(fault.id);
      element.hidden = !isShown(fault, state);
    },
  };
}
