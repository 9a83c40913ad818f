/** Prints the simulated figures of the blind series that is named, in the format of measure/run.ts. */
import { BLIND } from './cases.ts';
import { simulateCase } from './simulate.ts';

const series = BLIND[process.argv[2]];
console.log('case,figure,value');
for (const [name, one] of Object.entries(series.cases)) {
  for (const [figure, value] of Object.entries(simulateCase(series, one)))
    console.log([name, figure, Number(value.toPrecision(3))].join());
}
