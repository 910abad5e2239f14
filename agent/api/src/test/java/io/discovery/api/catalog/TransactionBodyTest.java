package io.discovery.api.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.http.HttpProblem;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionBodyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {}                                            | a transaction is a list: write its operations between
          [null]                                        | [0] is not an operation: write {"KV"
          [{}]                                          | [0].KV: is missing, and so are Node, Service and Check
          [{"KV": {"Verb": "put", "Key": "a"}}]         | is not a verb of this operation ("put"); write set, cas
          [{"KV": {"Verb": "set"}}]                     | [0].KV.Key: Must provide key; write its name
          [{"KV": {"Verb": "set", "Key": "a", "Value": "?"}}] | is not Base64 ("?"); encode the value
          [{"KV": {"Verb": "cas", "Key": "a", "Index": -1}}]  | is not a whole number from 0 to 2^64-1
          [{"Node": {"Verb": "get"}}]                   | [0].Node.Node: is missing; write the object that the operation refers to
          [{"Node": {"Verb": "set", "Node": {"Node": "a"}}}]  | Must provide address
          [{"Service": {"Verb": "get", "Service": {"ID": "a"}}}] | [0].Service.Node: is missing; write the name of the node
          [{"Check": {"Verb": "drop", "Check": {"Node": "a", "CheckID": "b"}}}] | write set, cas, get, delete or delete-cas
          """)
  void anInvalidTransactionIsRefusedWithTheReason(String body, String why) {
    HttpProblem refused =
        assertThrows(
            HttpProblem.class, () -> TransactionBody.read(body.getBytes(StandardCharsets.UTF_8)));
    assertEquals(400, refused.status());
    assertTrue(refused.responseText().contains(why), refused.responseText());
  }
}
