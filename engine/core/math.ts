/**
 * Mathematical functions that give the same bits on every engine. ECMAScript lets `Math.log`, `exp`
 * and `pow` differ in the last bits between processors and Node versions. These use only + - * /
 * and bit access.
 */
export { cbrt, exp, expm1, log, log1p } from './math/elementary.ts';
export { pow } from './math/pow.ts';
export {
  erfc,
  gammaLn,
  incompleteBeta,
  normalCdf,
  normalQuantile,
  studentTCdf,
  studentTQuantile,
} from './math/special.ts';
