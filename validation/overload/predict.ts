/** Prints the simulated figures of the blind cases, in the format of measure/run.ts. */
import { BLIND } from './cases.ts';
import { simulateCase } from './simulate.ts';

console.log('case,figure,value');
for (const [name, one] of Object.entries(BLIND.cases)) {
  for (const [figure, value] of Object.entries(simulateCase(BLIND, one)))
    console.log([name, figure, Number(value.toPrecision(3))].join());
}
