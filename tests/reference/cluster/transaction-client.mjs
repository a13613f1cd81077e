// Sends the transactional requests for one topic and the group of the same name to a single broker.
// A producer is an object that the responses update. Each method returns the answer as text, without producer ids.
import Decoder from "kafkajs/src/protocol/decoder.js";
import encodeRecord from "kafkajs/src/protocol/recordBatch/record/v0/index.js";
import decodeBatch from "kafkajs/src/protocol/recordBatch/v0/decoder.js";
import batches from "kafkajs/src/protocol/recordBatch/v0/index.js";

import { errorName } from "./error-codes.mjs";
import { until } from "./processes.mjs";
import { send } from "./transaction-codecs.mjs";

export const UNCOMMITTED = 0;
export const COMMITTED = 1;

const RETRIABLE = /COORDINATOR|CONCURRENT_TRANSACTIONS/;
const TIMESTAMP = Date.now();

export class TransactionClient {
  producerIds = [];

  constructor(connection, topic) {
    this.connection = connection;
    this.topic = topic;
  }

  /** Repeats a request while its error is retriable. Returns the response, or its partitions in order. */
  async send(api, version, { partitions, retriable = RETRIABLE, ...fields }) {
    const request = { groupId: this.topic, topics: [{ topic: this.topic, partitions }], ...fields };
    const attempt = async () => {
      const response = await send(this.connection, api, version, request);
      const results = response.topics?.[0]?.partitions.sort((a, b) => a.partition - b.partition) ?? [];
      const isRetriable = ({ errorCode = 0 }) => retriable.test(errorName(errorCode));
      return ![response, ...results].some(isRetriable) && (response.topics ? results : response);
    };
    return until(`an answer to ${api}`, attempt, 10);
  }

  /** Numbers the producer ids in the order of their appearance. */
  alias(producerId) {
    if (producerId < 0) return "no producer";
    if (!this.producerIds.includes(producerId)) this.producerIds.push(producerId);
    return `P${this.producerIds.indexOf(producerId) + 1}`;
  }

  /** Sends the producer's id and epoch if it has them. */
  async init(producer, { version = 4, ...fields } = {}) {
    const { errorCode, producerId, epoch } = await this.send("InitProducerId", version, { ...producer, ...fields });
    if (errorCode === 0) Object.assign(producer, { producerId, epoch, sequences: {} });
    return `${errorName(errorCode)}, ${this.alias(producerId)}, epoch ${epoch}`;
  }

  async add(producer, { version = 3, partitions = [0] } = {}) {
    const results = await this.send("AddPartitionsToTxn", version, { ...producer, partitions });
    return results.map(({ errorCode }) => errorName(errorCode)).join(", ");
  }

  async addOffsets(producer, { version = 3 } = {}) {
    return errorName((await this.send("AddOffsetsToTxn", version, producer)).errorCode);
  }

  async commitOffset(producer, offset, { version = 3, partition = 0, ...member } = {}) {
    const request = { ...producer, ...member, partitions: [{ partition, offset }] };
    return errorName((await this.send("TxnOffsetCommit", version, request))[0].errorCode);
  }

  /** Returns when the markers are written: until then, a repeated EndTxn gets CONCURRENT_TRANSACTIONS. */
  async end(producer, commit, { version = 3 } = {}) {
    const request = () => this.send("EndTxn", version, { ...producer, commit });
    const { errorCode } = await request();
    if (errorCode === 0) await request();
    return errorName(errorCode);
  }

  commit(producer, options) {
    return this.end(producer, true, options);
  }

  abort(producer, options) {
    return this.end(producer, false, options);
  }

  /** Sends a batch with one record. */
  async produce(producer, value, { version = 11, partition = 0, ...batch } = {}) {
    const { transactionalId, producerId = -1, epoch = -1, sequences = { [partition]: -1 } } = producer;
    const { firstSequence = sequences[partition] ?? 0, transactional = Boolean(transactionalId) } = batch;
    const { buffer: records } = await batches.RecordBatch({
      ...{ producerId, producerEpoch: epoch, firstSequence, transactional },
      ...{ firstTimestamp: TIMESTAMP, maxTimestamp: TIMESTAMP, records: [encodeRecord({ value })] },
    });
    const request = { transactionalId, partitions: [{ partition, records }] };
    const [{ errorCode, offset }] = await this.send("Produce", version, request);
    if (errorCode !== 0) return errorName(errorCode);
    sequences[partition] = firstSequence + 1;
    return `offset ${offset}`;
  }

  async fetch(isolation, { version = 12, partition = 0, offset = 0 } = {}) {
    const [result] = await this.send("Fetch", version, { isolation, partitions: [{ partition, offset }] });
    const { errorCode, highWatermark, lastStableOffset } = result;
    const fetched = [];
    for (const decoder = new Decoder(result.records ?? Buffer.alloc(0)); decoder.canReadBytes(1);) {
      fetched.push(await decodeBatch(decoder));
    }
    // Kafka also lists transactions that begin after the fetched records, up to the next entry of its sparse index.
    const aborted = result.aborted
      ?.filter(({ firstOffset }) => firstOffset < offset + fetched.length)
      .map(({ producerId, firstOffset }) => `${firstOffset}: ${this.alias(producerId)}`);
    const records = fetched.map((batch) => this.describe(batch));
    return { error: errorName(errorCode), highWatermark, lastStableOffset, aborted: aborted ?? null, records };
  }

  describe({ firstOffset, producerId, producerEpoch, firstSequence, inTransaction, isControlBatch, records }) {
    const [{ key, value }] = records;
    const content = isControlBatch ? `${["ABORT", "COMMIT"][key.readInt16BE(2)]} marker` : value;
    const producer = `${this.alias(Number(producerId))}, epoch ${producerEpoch}, sequence ${firstSequence}`;
    return `${firstOffset}: ${content}, ${producer}${inTransaction ? ", transactional" : ""}`;
  }

  /** The end offset, or with `byTime` the offset of the first record. */
  async listOffset(isolation, { version = 7, partition = 0, byTime = false } = {}) {
    const partitions = [{ partition, timestamp: byTime ? TIMESTAMP : -1 }];
    const [{ errorCode, offset }] = await this.send("ListOffsets", version, { isolation, partitions });
    return errorCode === 0 ? `offset ${offset}` : errorName(errorCode);
  }

  /** The committed offsets of both partitions. */
  async fetchOffsets(requireStable) {
    const results = await this.send("OffsetFetch", 7, { requireStable, partitions: [0, 1] });
    return results.map(({ errorCode, offset }) => `${errorName(errorCode)} ${offset}`).join(", ");
  }
}
