/** Starts the language server. It is a separate process that VS Code talks to. */
import { createConnection, ProposedFeatures } from "vscode-languageserver/node";
import { usualTiming } from "./followed-lab.ts";
import { serve } from "./serve.ts";

const connection = createConnection(ProposedFeatures.all);
serve(connection, { ...usualTiming, readsAhead: true });
connection.listen();
