/**
 * Flat tables of a history and its trace, for SQL, data frames and spreadsheets. A cell has one value of its column's
 * type. An unknown integer is -1, as in Kafka's protocol, because an empty cell turns a column of a data frame into
 * floats.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.table;
