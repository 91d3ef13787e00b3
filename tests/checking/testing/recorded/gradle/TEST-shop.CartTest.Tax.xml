<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="shop.CartTest$Tax" tests="1" skipped="0" failures="0" errors="0" timestamp="2026-12-26T17:26:06.453Z" hostname="host" time="0.002">
  <properties/>
  <testcase name="isAdded()" classname="shop.CartTest$Tax" time="0.001"/>
  <system-out><![CDATA[]]></system-out>
  <system-err><![CDATA[]]></system-err>
</testsuite>
