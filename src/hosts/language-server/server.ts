/** Starts the language server. It is a separate process that VS Code talks to. */
import { createConnection, ProposedFeatures } from "vscode-languageserver/node";
import { defaultLabTiming } from "./watched-lab.ts";
import { serve } from "./serve.ts";

const connection = createConnection(ProposedFeatures.all);
serve(connection, { ...defaultLabTiming, readsAhead: true });
connection.listen();
