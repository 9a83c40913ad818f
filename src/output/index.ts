/** Renders results: console text, Markdown, JSON, CSV, the HTML report, and exports. */
export { type Advice, adviceReport } from './advice.ts';
export { availabilityCsv, renderAvailability } from './availability.ts';
export { type BriefOf, briefText, counted } from './brief.ts';
export { runBrief, sweepBrief } from './brief-run.ts';
export { adviceBrief, reviewBrief } from './brief-studies.ts';
export { buildReport, type ReportOptions } from './build-report.ts';
export {
  bencherJson,
  type Checked,
  type CheckedChange,
  type CheckReport,
  checkMarkdown,
  githubBenchmark,
  inWindow,
  junitXml,
  thresholdName,
} from './ci.ts';
export { clusterText } from './cluster-lines.ts';
export { type Colors, noColors, paintVerdict } from './colors.ts';
export { comparisonBrief } from './compare/comparison-brief.ts';
export { comparisonReport } from './compare/comparison-report.ts';
export type { StepRow } from './comparison.ts';
export {
  type ComparisonFindings,
  type ComparisonOptions,
  comparisonFiles,
} from './comparison.ts';
export { type CellTable, csvOf } from './csv.ts';
export { type CsvFile, csvFiles, csvText, runsCsv, tables } from './csv-files.ts';
export { validationBrief } from './diagnosis/note-text.ts';
export { remedyBrief, remedyName } from './diagnosis/remedy-trial.ts';
export { figureLabel } from './diagnosis/threshold-label.ts';
export { type OpenMetricsOptions, openMetrics } from './export/open-metrics.ts';
export { perfettoTrace } from './export/perfetto.ts';
export { thresholdValue } from './figures.ts';
export { type FormatUnit, formatSeconds, formatShare, formatValue } from './format.ts';
export { harmText } from './gate/change-text.ts';
export { gateBrief, obstacleOf } from './gate/gate-brief.ts';
export { gateDetails } from './gate/gate-details.ts';
export { causeBars } from './html/cause-bars.ts';
export { findingsHtml, reportHtml } from './html/document.ts';
export { type FrontierRow, frontierPicture } from './html/frontier.ts';
export { growthPictures } from './html/growth.ts';
export type { Findings, ReportInput, ReportPoint } from './html/inputs.ts';
export { LIVE_METRICS, type LiveView, liveLines } from './html/live-lines.ts';
export { type Picture, svgFile, svgOf } from './html/picture.ts';
export { pictureLayout, reportPictures } from './html/pictures.ts';
export { type SizingAnswer, sizingAnswer } from './html/sizing.ts';
export { useBars } from './html/use-bars.ts';
export { closerPictures, type HeadFigure, headFigures, memoryFigures } from './html/what-if.ts';
export { inlineScript, type WhatIfScripts, whatIfPage } from './html/what-if-page.ts';
export { type RunVerdict, runVerdict } from './html/what-if-verdict.ts';
export { renderJson } from './json.ts';
export { type FileEntry, type ManifestInput, manifest } from './manifest.ts';
export { renderMarkdown } from './markdown.ts';
export { type MarkdownColumn, markdownTable } from './markdown-table.ts';
export { capacityBrief } from './plan/capacity-brief.ts';
export {
  type CapacityFindings,
  capacityEstimateLine,
  capacityFile,
  capacityReport,
  headroomTable,
} from './plan/capacity-report.ts';
export { sizeBrief } from './plan/size-brief.ts';
export { failsAsWritten } from './plan/size-failure.ts';
export {
  type SizeFindings,
  sizeEstimateLine,
  sizeFile,
  sizeReport,
  sizesReport,
} from './plan/size-report.ts';
export { sizesBrief, worstVerdict } from './plan/sizes-brief.ts';
export { type PlotOptions, plot } from './plot.ts';
export { outputsReference } from './reference.ts';
export { type ReportFormat, renderReport } from './render-report.ts';
export type { Block, Report, ReportColumn, Section, Span, Tone } from './report.ts';
export { type ReviewFindings, reviewReport } from './review.ts';
export { sequenceDiagram } from './sequence.ts';
export type { AvailabilityReport } from './tables/availability.ts';
export type {
  ComparedDiagnosis,
  MetricComparisonRow,
  StageComparisonRow,
} from './tables/comparison.ts';
export { type ObservedRow, observedCsv } from './tables/observed.ts';
export { PART_SEPARATOR } from './tables/pods.ts';
export { streamedRuns } from './tables/runs.ts';
export { type SensitivityRow, sensitivityCsv, sensitivityTable } from './tables/sensitivity.ts';
export type { OutputInput } from './tables/shared.ts';
export { leadText, notesText, renderText, type TextOptions } from './text.ts';
export { columnsOf, textTable } from './text-table.ts';
