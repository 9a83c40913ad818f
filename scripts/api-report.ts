/** Prints the declaration of every export of the library, so that a change shows in review. */
import ts from 'typescript';
import { compareText } from '../engine/core/index.ts';

function resolved(symbol: ts.Symbol, checker: ts.TypeChecker): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

const isTopLevel = (node: ts.Declaration): boolean =>
  ts.isVariableDeclaration(node) || (node.parent !== undefined && ts.isSourceFile(node.parent));

/** The declarations that `exported` refer to, directly or through others. */
function referredBy(exported: readonly ts.Symbol[], checker: ts.TypeChecker): ts.Symbol[] {
  const found = new Set(exported);
  const visit = (node: ts.Node): void => {
    const named = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
    const symbol = named && resolved(named, checker);
    if (symbol?.declarations?.some(isTopLevel)) found.add(symbol);
    node.forEachChild(visit);
  };
  // The loop also reaches the symbols that it adds.
  for (const { declarations = [] } of found) declarations.forEach(visit);
  return [...found].filter((symbol) => !exported.includes(symbol));
}

/** `entry` is the library's index.d.ts. The types that exports refer to follow the exports. */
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
  const print = (title: string, { declarations = [] }: ts.Symbol): string => {
    const texts = declarations.map((node) =>
      printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()),
    );
    return `// ${title}\n${texts.join('\n')}\n`;
  };
  const names = checker.getExportsOfModule(library).sort((a, b) => compareText(a.name, b.name));
  const exported = names.map((symbol) => resolved(symbol, checker));
  const referred = referredBy(exported, checker).map((one) =>
    print(`${one.name} (not exported)`, one),
  );
  return [
    ...names.map(({ name }, i) => print(name, exported[i])),
    ...referred.sort(compareText),
  ].join('\n');
}
