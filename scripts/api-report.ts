/** Prints the declaration of every export of the library, so that a change shows in review. */
import ts from 'typescript';
import { compareText } from '../engine/core/index.ts';

/** `entry` is the library's index.d.ts. Types that it uses but does not export are only named. */
export function apiReport(entry: string): string {
  const program = ts.createProgram([entry], {
    noLib: true,
    types: [],
    module: ts.ModuleKind.NodeNext,
  });
  const checker = program.getTypeChecker();
  const file = program.getSourceFile(entry);
  const library = file && checker.getSymbolAtLocation(file);
  if (library === undefined) throw new Error(`${entry} is not a module`);
  const printer = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed });
  return checker
    .getExportsOfModule(library)
    .sort((a, b) => compareText(a.name, b.name))
    .map((symbol) => {
      const { declarations = [] } = checker.getAliasedSymbol(symbol);
      const texts = declarations.map((node) =>
        printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()),
      );
      return `// ${symbol.name}\n${texts.join('\n')}\n`;
    })
    .join('\n');
}
