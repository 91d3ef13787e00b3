<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="shop.CartTest" tests="6" skipped="1" failures="2" errors="0" timestamp="2026-12-26T17:26:05.936Z" hostname="host" time="0.502">
  <properties/>
  <testcase name="addsUp()" classname="shop.CartTest" time="0.075">
    <failure message="org.opentest4j.AssertionFailedError: expected: &lt;1&gt; but was: &lt;2&gt;" type="org.opentest4j.AssertionFailedError">org.opentest4j.AssertionFailedError: expected: &lt;1&gt; but was: &lt;2&gt;
	at org.junit.jupiter.api.AssertionFailureBuilder.build(AssertionFailureBuilder.java:151)
	at shop.CartTest.addsUp(CartTest.java:7)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
</failure>
  </testcase>
  <testcase name="[1] 1" classname="shop.CartTest" time="0.063"/>
  <testcase name="[2] 2" classname="shop.CartTest" time="0.008"/>
  <testcase name="rounds()" classname="shop.CartTest" time="0.021">
    <skipped/>
  </testcase>
  <testcase name="total()" classname="shop.CartTest" time="0.007"/>
  <testcase name="crashes()" classname="shop.CartTest" time="0.016">
    <failure message="java.lang.IllegalStateException: no price" type="java.lang.IllegalStateException">java.lang.IllegalStateException: no price
	at shop.CartTest.crashes(CartTest.java:8)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
</failure>
  </testcase>
  <system-out><![CDATA[]]></system-out>
  <system-err><![CDATA[]]></system-err>
</testsuite>
