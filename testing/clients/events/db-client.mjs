// @eventstore/db-client, the older client, written in JavaScript alone: over TLS, with a password.
import lib from "@eventstore/db-client";
import { refused, scenario } from "./scenario.mjs";

const connect = (user) =>
  lib.EventStoreDBClient.connectionString(
    `esdb://${user}@localhost:${process.argv[2]}?tls=true&tlsCAFile=cert.pem`
  );
const client = connect("admin:changeit");
await refused(connect("admin:guessed"), lib);
await scenario(client, lib, "expectedRevision", "eventstore");
await client.dispose();
console.log("db-client: fine");
