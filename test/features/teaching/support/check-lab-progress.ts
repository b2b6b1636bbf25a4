import type { LabProgress } from "../../../../src/features/teaching/checklist/index.ts";
import {
  LabProgressFollower,
  LabWorkReader,
  type LabWorkPaths,
} from "../../../../src/features/teaching/checklist/node/index.ts";

/** As the extension follows a lab, but without a thread. */
export function followLab(): LabProgressFollower {
  const reader = new LabWorkReader();
  return new LabProgressFollower((paths) => reader.read(paths));
}

/** The progress of a lab, computed afresh from the disk. */
export function checkLabProgress(paths: LabWorkPaths): Promise<LabProgress> {
  return followLab().update(paths);
}

/** A run in memory is not divided into parts, so it cannot name the part that shows a step. */
export function withoutPartNumbers(progress: LabProgress): LabProgress {
  const requirements = progress.requirements.map((each) => {
    const { place } = each;
    return { ...each, place: place && { ...place, file: place.file.replace(/-part\d+/, "") } };
  });
  return { ...progress, requirements };
}
