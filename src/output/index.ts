/** Renders results: console text, Markdown, JSON, CSV, the HTML report, and exports. */

export { type Advice, adviceAnswer, remedyAnswer } from './advice.ts';
export * from './answer.ts';
export { availabilityAnswer, availabilityCsv } from './availability.ts';
export { benchmarkFiles } from './benchmark/files.ts';
export { clusterDescription } from './cluster-description.ts';
export { clusterText, formatCores } from './cluster-lines.ts';
export { type Colors, noColors } from './colors.ts';
export { changeText, harmCause } from './compare/change-text.ts';
export { stepOutcome } from './compare/check-text.ts';
export type { CheckedChange } from './compare/checked-change.ts';
export { checkedChange } from './compare/checked-change.ts';
export { comparedVerdicts, comparisonAnswer } from './compare/comparison-answer.ts';
export {
  type AskedRow,
  type ChangeRow,
  type ComparisonFindings,
  type ComparisonOptions,
  comparisonFiles,
  type StepRow,
} from './compare/comparison-details.ts';
export type { StallCause, StallFacts } from './compare/stall-text.ts';
export { stallClause, stallRemedy } from './compare/stall-text.ts';
export { type CellTable, csvOf } from './csv.ts';
export { type CsvFile, csvFiles, csvText, runsCsv, tables, timelineCsv } from './csv-files.ts';
export { type AddedFigures, withAddedFigures } from './diagnosis/added-figures.ts';
export { causeText, remedyText } from './diagnosis/cause-text.ts';
export type { CheckRow } from './diagnosis/check-rows.ts';
export { checkTable, isGood, markOf, thresholdRow, verdictTone } from './diagnosis/check-rows.ts';
export {
  conditionParagraphs,
  conditionsAt,
  withConditionText,
} from './diagnosis/condition-text.ts';
export { screenNote } from './diagnosis/explanation.ts';
export type { Headline } from './diagnosis/headline.ts';
export {
  diagnosisOf,
  hasOutage,
  headline,
  illClause,
  illHealth,
  leadingPoint,
  lostClause,
  missClause,
} from './diagnosis/headline.ts';
export { healthClause } from './diagnosis/health-text.ts';
export { answerNotes, unusedClause, validAnswer } from './diagnosis/note-text.ts';
export {
  caseParagraph,
  OBJECTION_NAMES,
  objectionClause,
  objectionRemedy,
} from './diagnosis/objection-text.ts';
export { withRangeRisk } from './diagnosis/real-range-text.ts';
export { figureLabel } from './diagnosis/threshold-label.ts';
export {
  causeAndSuspect,
  remedyName,
  trialParagraphs,
  untriedText,
} from './diagnosis/trial-text.ts';
export { caseText, targetText, uncheckedText } from './drills/case-text.ts';
export { drillVerdict } from './drills/drill-blocks.ts';
export { type OpenMetricsOptions, openMetrics } from './export/open-metrics.ts';
export { perfettoTrace } from './export/perfetto.ts';
export { inWindow, thresholdValue } from './figures.ts';
export {
  counted,
  type FormatUnit,
  formatBytes,
  formatCount,
  formatSeconds,
  formatShare,
  formatValue,
  inWords,
} from './format.ts';
export { canaryChart } from './html/canary-chart.ts';
export { causeBars } from './html/cause-bars.ts';
export { answerPage, resultsPage } from './html/document.ts';
export { type FrontierRow, frontierPicture } from './html/frontier.ts';
export { growthPictures } from './html/growth.ts';
export type { PageInput, ReportPoint } from './html/inputs.ts';
export { LIVE_METRICS, type LiveView, liveLines } from './html/live-lines.ts';
export { type Picture, svgFile, svgOf } from './html/picture.ts';
export { pictureLayout, reportPictures } from './html/pictures.ts';
export { type SizingAnswer, sizingAnswer } from './html/sizing.ts';
export { useBars } from './html/use-bars.ts';
export { closerPictures, type HeadFigure, headFigures, memoryFigures } from './html/what-if.ts';
export { inlineScript, type WhatIfScripts, whatIfPage } from './html/what-if-page.ts';
export { type RunVerdict, runVerdict } from './html/what-if-verdict.ts';
export {
  adviceJson,
  capacityJson,
  comparisonJson,
  jsonText,
  renderJson,
  reviewJson,
  sizesJson,
} from './json.ts';
export { type FileEntry, type ManifestInput, manifest } from './manifest.ts';
export { capacityAnswer, capacityEstimateLine, capacityVerdict } from './plan/capacity-answer.ts';
export { type CapacityFindings, capacityFile, headroomTable } from './plan/capacity-details.ts';
export { sizeEstimateLine } from './plan/size-answer.ts';
export { type SizeFindings, sizeFile } from './plan/size-details.ts';
export { failsAsWritten } from './plan/size-failure.ts';
export { sizesAnswer, worstVerdict } from './plan/sizes-answer.ts';
export { type PlotOptions, plot } from './plot.ts';
export { outputsReference } from './reference.ts';
export { markdownText } from './render/markdown.ts';
export { type MarkdownColumn, markdownTable } from './render/markdown-table.ts';
export { detailsText, paintOf, screenText } from './render/terminal.ts';
export { textTable } from './render/text-table.ts';
export { fullView, noteSections, screenBlocks, textSections } from './render/views.ts';
export { SCREEN_COLUMNS, wrapped } from './render/wrap.ts';
export { xml } from './render/xml.ts';
export { type ReviewFindings, reviewAnswer } from './review.ts';
export { figureColumns, type RunAnswerOptions, type RunRemarks, runAnswer } from './run-answer.ts';
export { renderText, type TextOptions } from './run-text.ts';
export { sequenceDiagram } from './sequence.ts';
export { sweepAnswer } from './sweep-answer.ts';
export type { AvailabilityReport } from './tables/availability.ts';
export type {
  ComparedDiagnosis,
  MetricComparisonRow,
  StageComparisonRow,
} from './tables/comparison.ts';
export { type ObservedRow, observedCsv } from './tables/observed.ts';
export { PART_SEPARATOR } from './tables/pods.ts';
export { PointRows } from './tables/points.ts';
export { streamedRuns } from './tables/runs.ts';
export { type SensitivityRow, sensitivityCsv, sensitivityTable } from './tables/sensitivity.ts';
export type { OutputInput } from './tables/shared.ts';
