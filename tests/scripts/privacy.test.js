import assert from "node:assert/strict";
import { test } from "node:test";
import { findNames, findRewordings, hideNames } from "../../reports/templates/scripts/logic/privacy.js";

const STAND_INS = { "kofi@pve": "[account]", "kofi": "[account]", "203.0.113.77": "[address]" };
const hide = (text, rewordings = new Map()) => hideNames(text, rewordings, STAND_INS, ["10.0.0.1"]);

const HIDDEN = [
  ["Kofi and kofi@pve did it.", "[account] and [account] did it."],
  ["It was helpdesk@pve. ci@pve!deploy retried.", "It was [account]. [account] retried."],
  ["The client was 198.51.100.4, then 2001:db8::7.", "The client was [address], then [address]."],
  ["From 198.51.100.4:51234 or ::ffff:198.51.100.5: denied.", "From [address]:51234 or [address]: denied."],
  ["Ask müller@pve or 1stline@pve.", "Ask [account] or [account]."],
  ["root restarted it as root@pam.", "[account] restarted it as [account]."],
  ["chage --maxdays 99999 root", "chage --maxdays 99999 [account]"],
];
for (const [typed, shown] of HIDDEN) {
  test(`the brief hides the names in “${typed}”`, () => assert.equal(hide(typed), shown));
}

const HARMLESS = [
  "The root cause was the full root file system.",
  "Node 10.0.0.1 was back at 03:35:10, with version 8.2.4.",
  "The snapshot rpool/data/vm-105-disk-0@daily of ceph-osd@3 in /root/kofix.",
];
for (const text of HARMLESS) test(`the brief keeps “${text}”`, () => assert.equal(hide(text), text));

test("words that are added to a row do not bring back what the brief left out of it", () => {
  const inReport = "pvedaemon was stopped on virt01 while backup was logged in from 10.9.8.7.";
  const rewordings = findRewordings(inReport, "pvedaemon was stopped on virt01.");
  assert.equal(hide(`${inReport} It was a typo.`, rewordings), "pvedaemon was stopped on virt01. It was a typo.");
});

test("an account that is an ordinary word is hidden in the sentence that named it", () => {
  const rewordings = findRewordings("monitoring stopped VM 105.", "An administrator stopped VM 105.");
  assert.equal(hide("monitoring stopped VM 105 twice.", rewordings), "[account] stopped VM 105 twice.");
  assert.deepEqual(findRewordings("VM 105 was stopped.", "VM 105 was stopped."), new Map());
  assert.deepEqual(findRewordings("", ""), new Map());
});

test("the names of a sentence are its accounts, its addresses and the known ones", () => {
  const names = findNames("Lucia (lucia@pve) came from 10.9.8.7 at 03:35:10.", ["lucia", "luc"]);
  assert.deepEqual(names.sort(), ["10.9.8.7", "lucia", "lucia@pve"]);
});
