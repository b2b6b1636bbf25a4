import {
  locationRoleOf,
  type Cause,
  type LocationRole,
  type SourceLocation,
} from "../../../rules/index.ts";
import { formatSourceLocation } from "./format-diagnosis.ts";

export interface FormattedLocation extends SourceLocation {
  readonly role: LocationRole;
  /** Keeps a reader from taking the line for the mistake; empty if it is the mistake. */
  readonly label: string;
  readonly text: string;
  /** Empty if only the function is known. */
  readonly quote: string;
}

/** The first location of a cause; null if it has none. */
export function formatCauseLocation(cause: Cause): FormattedLocation | null {
  const [location] = cause.places;
  if (location === undefined) return null;
  const role = locationRoleOf(cause, location);
  const labels = { mistake: "", failure: "Where it failed:", related: "Related code:" };
  const quote = location.precision === "function" ? "" : location.code.replaceAll("\t", " ");
  return { ...location, role, label: labels[role], text: formatSourceLocation(location), quote };
}

/** For a terminal. */
export function locationLine({ label, text, quote }: FormattedLocation): string {
  return `${label} ${quote === "" ? text : `${text}: ${quote}`}`.trimStart();
}
